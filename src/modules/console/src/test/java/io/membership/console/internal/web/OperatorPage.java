package io.membership.console.internal.web;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

import io.membership.testing.Browser;
import io.membership.testing.BrowserTab;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The console of a running application, as an operator reads and uses it. Hidden text
 * does not count.
 */
final class OperatorPage implements AutoCloseable {

	static final int DESKTOP = 1280;

	static final int PHONE = 390;

	static final String MEMBER_NAMES = ".members tbody a.name";

	static final String SEARCH = "main [type=search]";

	private static final JsonMapper json = new JsonMapper();

	private final BrowserTab tab;

	private OperatorPage(BrowserTab tab) {
		this.tab = tab;
	}

	static OperatorPage open(Browser browser, int httpPort, String fragment) {
		return new OperatorPage(browser.open("http://127.0.0.1:" + httpPort + "/actuator/clusterconsole/" + fragment,
				DESKTOP, 900, "light"));
	}

	/** Returns the visible text of each element that matches. */
	List<String> texts(String selector) {
		return call("""
				(selector) => [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility())
					.map((it) => it.innerText.replace(/\\s+/g, ' ').trim())""", selector).valueStream()
			.map(JsonNode::asString)
			.toList();
	}

	String text(String selector) {
		return String.join(" ", texts(selector));
	}

	void awaitText(String selector, String... parts) {
		eventually(() -> assertThat(text(selector)).as(selector).contains(parts));
	}

	void awaitTexts(String selector, String... texts) {
		eventually(() -> assertThat(texts(selector)).as(selector).containsExactly(texts));
	}

	String value(String selector) {
		return call("(selector) => document.querySelector(selector).value", selector).asString();
	}

	/** Focuses the first control that matches and contains a text. */
	void focus(String selector, String text) {
		eventually(() -> assertThat(
				call("""
						(selector, text) => {
							const control = [...document.querySelectorAll(selector)].find((it) => it.textContent.includes(text));
							control?.focus();
							return control === document.activeElement;
						}""",
						selector, text)
					.asBoolean())
			.as("'%s' in %s has the focus", text, selector)
			.isTrue());
	}

	/** Operates a link or a button with the keyboard. */
	void activate(String selector, String text) {
		focus(selector, text);
		press("Enter");
	}

	void press(String key) {
		this.tab.press(key);
	}

	/** Presses the mouse button on the first element that matches, and holds it. */
	void pressMouse(String selector) {
		JsonNode box = call("(selector) => document.querySelector(selector).getBoundingClientRect().toJSON()",
				selector);
		this.tab.pressMouse(box.path("x").asDouble() + box.path("width").asDouble() / 2,
				box.path("y").asDouble() + box.path("height").asDouble() / 2);
	}

	void releaseMouse() {
		this.tab.releaseMouse();
	}

	/** Replaces the text of a field. */
	void type(String selector, String text) {
		focus(selector, "");
		call("(text) => { document.activeElement.select(); document.execCommand('insertText', false, text); }", text);
	}

	/** Returns the tag of the focused element, followed by its text. */
	String focused() {
		return this.tab.evaluate("`${document.activeElement.localName} ${document.activeElement.innerText}`")
			.asString();
	}

	void showView(String title) {
		activate("#views a", title);
		awaitTexts("#views [aria-current]", title);
	}

	/** Fills in a query, and returns the text of the confirmation, which stays open. */
	String prepareQuery(String name, String tags) {
		type("[placeholder=load]", name);
		type("[placeholder^=zone]", tags);
		activate("main button", "Ask");
		awaitText("#dialog-title", name);
		return text("#dialog-text");
	}

	void publishEvent(String name) {
		type("[placeholder=deploy]", name);
		activate("main button", "Publish");
		confirm();
	}

	void confirm() {
		activate("#dialog-yes", "");
	}

	String fragment() {
		return this.tab.evaluate("location.hash").asString();
	}

	void back() {
		this.tab.evaluate("history.back()");
	}

	void reload() {
		this.tab.evaluate("window.unloading = true; location.reload()");
		this.tab.await("!window.unloading");
	}

	/**
	 * Checks that the page fits a phone and a desktop, and writes pictures of both to
	 * {@code target/console}.
	 */
	void assertFits(String pictureName) {
		assertFits(pictureName, PHONE, DESKTOP);
	}

	void resize(int width) {
		this.tab.resize(width, 900);
	}

	void assertFits(String pictureName, int... widths) {
		for (int width : widths) {
			resize(width);
			BrowserTestSupport.screenshot(this.tab, pictureName + "-" + width + ".png");
			eventually(() -> assertThat(this.tab.evaluate("document.scrollingElement.scrollWidth").asInt())
				.as("the width of %s", pictureName)
				.isLessThanOrEqualTo(width));
		}
	}

	/** Calls a JavaScript function in the page. */
	JsonNode call(String function, Object... arguments) {
		return this.tab.evaluate(Arrays.stream(arguments)
			.map(json::writeValueAsString)
			.collect(Collectors.joining(", ", "(" + function + ")(", ")")));
	}

	@Override
	public void close() {
		this.tab.close();
	}

}
