package io.membership.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** A tab of a {@link Browser}, controlled by the Chrome DevTools Protocol. */
public final class BrowserTab implements WebSocket.Listener, AutoCloseable {

	private static final JsonMapper json = new JsonMapper();

	private final Map<Integer, CompletableFuture<JsonNode>> pendingCalls = new ConcurrentHashMap<>();

	private final StringBuilder partialMessage = new StringBuilder();

	private @Nullable WebSocket socket;

	private int lastCallId;

	private double mouseX;

	private double mouseY;

	private BrowserTab() {
	}

	static BrowserTab connect(String address) {
		BrowserTab tab = new BrowserTab();
		tab.socket = Eventually.result(
				HttpClient.newHttpClient().newWebSocketBuilder().buildAsync(URI.create(address), tab),
				"the connection to the browser");
		return tab;
	}

	void navigateTo(String address, int width, int height, String colorScheme) {
		resize(width, height);
		callDevTools("Emulation.setEmulatedMedia",
				Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", colorScheme))));
		JsonNode result = callDevTools("Page.navigate", Map.of("url", address));
		assertThat(result.path("errorText").asString("")).as(address).isEmpty();
	}

	/** Sets the size of the window, in CSS pixels. */
	public void resize(int width, int height) {
		callDevTools("Emulation.setDeviceMetricsOverride",
				Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
	}

	/**
	 * Evaluates an expression in the page.
	 * @param expression JavaScript, not bound by the content security policy of the page
	 * @return the value of the expression, as JSON
	 */
	public JsonNode evaluate(String expression) {
		JsonNode answer = callDevTools("Runtime.evaluate",
				Map.of("expression", expression, "returnByValue", true, "awaitPromise", true));
		assertThat(answer.has("exceptionDetails")).as(() -> expression + ": " + answer).isFalse();
		return answer.path("result").path("value");
	}

	/** Waits until an expression is true. */
	public void await(String expression) {
		Eventually.await(expression).until(() -> evaluate(expression).asBoolean(false));
	}

	/**
	 * Presses and releases a key, as a user would.
	 * @param key {@code Tab}, {@code Enter} or {@code Escape}
	 */
	public void press(String key) {
		int code = switch (key) {
			case "Tab" -> 9;
			case "Enter" -> 13;
			case "Escape" -> 27;
			default -> throw new IllegalArgumentException("Unknown key " + key);
		};
		Map<String, Object> parameters = Map.of("type", "keyDown", "key", key, "code", key, "windowsVirtualKeyCode",
				code, "text", key.equals("Enter") ? "\r" : "");
		callDevTools("Input.dispatchKeyEvent", parameters);
		callDevTools("Input.dispatchKeyEvent",
				Map.of("type", "keyUp", "key", key, "code", key, "windowsVirtualKeyCode", code));
	}

	/** Presses the left mouse button at a point of the window, in CSS pixels. */
	public void pressMouse(double x, double y) {
		this.mouseX = x;
		this.mouseY = y;
		dispatchMouseEvent("mousePressed");
	}

	/** Releases the left mouse button where it was pressed. */
	public void releaseMouse() {
		dispatchMouseEvent("mouseReleased");
	}

	private void dispatchMouseEvent(String type) {
		callDevTools("Input.dispatchMouseEvent",
				Map.of("type", type, "x", this.mouseX, "y", this.mouseY, "button", "left", "clickCount", 1));
	}

	/** Selects this tab, which hides the others. */
	public void bringToFront() {
		callDevTools("Page.bringToFront", Map.of());
	}

	/** Writes a picture of the window to a PNG file. */
	public void screenshot(Path file) {
		JsonNode answer = callDevTools("Page.captureScreenshot", Map.of("format", "png"));
		try {
			Files.write(file, Base64.getDecoder().decode(answer.path("data").asString()));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private JsonNode callDevTools(String method, Map<String, Object> parameters) {
		int id = ++this.lastCallId;
		CompletableFuture<JsonNode> answer = new CompletableFuture<>();
		this.pendingCalls.put(id, answer);
		WebSocket open = Objects.requireNonNull(this.socket, "the tab is not open");
		open.sendText(json.writeValueAsString(Map.of("id", id, "method", method, "params", parameters)), true);
		JsonNode message = Eventually.result(answer, "the answer to " + method);
		assertThat(message.has("error")).as(() -> method + ": " + message).isFalse();
		return message.path("result");
	}

	@Override
	public @Nullable CompletionStage<?> onText(WebSocket webSocket, CharSequence data, boolean last) {
		this.partialMessage.append(data);
		if (last) {
			JsonNode message = json.readTree(this.partialMessage.toString());
			this.partialMessage.setLength(0);
			CompletableFuture<JsonNode> call = this.pendingCalls.remove(message.path("id").asInt(-1));
			if (call != null) {
				call.complete(message);
			}
		}
		webSocket.request(1);
		return null;
	}

	/** Closes the tab. */
	@Override
	public void close() {
		callDevTools("Page.close", Map.of());
	}

}
