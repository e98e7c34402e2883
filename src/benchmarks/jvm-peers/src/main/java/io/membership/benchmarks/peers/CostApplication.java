package io.membership.benchmarks.peers;

import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

import io.membership.bus.RemoteEvent;
import io.membership.bus.internal.MessageChannel;
import io.membership.cluster.Cluster;
import io.membership.gossip.internal.MemberlistMetrics.SuspicionOutcome;
import io.membership.internal.spi.InternalCluster;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.OnQuery;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.protocols.SYM_ENCRYPT;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.stack.ProtocolStack;
import org.jgroups.util.DefaultSocketFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/**
 * A member of the {@link CostBenchmark}, which sends and receives each kind of message
 * both with this library and with its peer.
 */
final class CostApplication implements MessageChannel.Receiver, Receiver {

	private static final int CALLEE = 1;

	private static final int HTTP_PORT = TcpPeer.port(99);

	private static final byte[] KEY = new byte[32];

	private final JsonMapper json = new JsonMapper();

	private final Security security;

	private final ApplicationContext context;

	private final ClusterTemplate cluster;

	private final AtomicLong received;

	private @Nullable MessageChannel topic;

	private @Nullable JChannel group;

	CostApplication(Security security) {
		this.security = security;
		List<String> options = new ArrayList<>(
				List.of("--spring.main.web-application-type=" + ((Applications.INDEX == CALLEE) ? "servlet" : "none"),
						"--server.address=" + Applications.BIND_ADDRESS, "--server.port=" + HTTP_PORT,
						"--server.tomcat.max-keep-alive-requests=-1", "--membership.remote-events.enabled=true",
						"--membership.remote-events.packages=" + Event.class.getPackageName()));
		if (security == Security.KEY) {
			options.add("--membership.encryption.keys=" + Base64.getEncoder().encodeToString(KEY));
		}
		if (security == Security.TLS) {
			options.addAll(Applications.TLS);
			options.add("--server.ssl.bundle=" + Applications.BUNDLE);
		}
		this.context = Applications.run(Handlers.class, options);
		this.cluster = this.context.getBean(ClusterTemplate.class);
		this.received = this.context.getBean(Handlers.class).received;
	}

	/** Opens the topic, and joins the group of JGroups. */
	void subscribe() throws Exception {
		MessageChannel opened = MessageChannel.open("benchmark", this.context.getBean(Cluster.class), this);
		opened.resume();
		this.topic = opened;
		JChannel channel = JGroupsPeer.channel(TcpPeer.port(50), TcpPeer.port(50 + Applications.INDEX));
		ProtocolStack stack = channel.getProtocolStack();
		if (this.security == Security.KEY) {
			SYM_ENCRYPT encryption = new SYM_ENCRYPT().setSecretKey(new SecretKeySpec(KEY, "AES"));
			encryption.init();
			stack.insertProtocol(encryption, ProtocolStack.Position.BELOW, NAKACK2.class);
		}
		if (this.security == Security.TLS) {
			stack.getTransport().setSocketFactory(new DefaultSocketFactory(sslContext()));
		}
		this.group = channel.setDiscardOwnMessages(true).setReceiver(this).connect("benchmark");
	}

	boolean knows(int members) {
		return this.cluster.members().size() == members
				&& (this.group == null || this.group.getView().size() == members);
	}

	String views() {
		return this.cluster.members().size() + " in the cluster, and in JGroups "
				+ ((this.group != null) ? this.group.getView() : "none");
	}

	/** Returns how often this member has suspected another. */
	long suspicions() {
		return InternalCluster.of(this.context.getBean(Cluster.class))
			.memberlist()
			.metrics()
			.suspicions(SuspicionOutcome.STARTED);
	}

	/** Waits until this member has received that many events and byte arrays in all. */
	void awaitReceived(long count) throws InterruptedException {
		long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
		while (this.received.get() != count) {
			if (System.nanoTime() - deadline > 0) {
				throw new IllegalStateException("Received " + this.received + " of " + count + " messages");
			}
			TimeUnit.MILLISECONDS.sleep(2);
		}
	}

	void publishRemoteEvent(String text) {
		this.context.publishEvent(new Event(text));
	}

	/** Like a remote event, it also reaches the listeners of this application. */
	void publishToGroup(String text) {
		GroupEvent event = new GroupEvent(text);
		this.context.publishEvent(event);
		sendToGroup(this.json.writeValueAsBytes(event));
	}

	void sendToTopic(byte[] message) {
		Objects.requireNonNull(this.topic).send(message);
	}

	/** Sends a message, which the receivers parse if it starts like a JSON object. */
	void sendToGroup(byte[] message) {
		try {
			Objects.requireNonNull(this.group).send(null, message);
		}
		catch (Exception ex) {
			throw new IllegalStateException("JGroups did not send the message", ex);
		}
	}

	@Override
	public void receive(Message message) {
		if (message.getArray()[message.getOffset()] == '{') {
			this.context.publishEvent(this.json.readValue(message.getArray(), message.getOffset(), message.getLength(),
					GroupEvent.class));
		}
		else {
			this.received.incrementAndGet();
		}
	}

	@Override
	public void onMessage(String member, byte[] content) {
		this.received.incrementAndGet();
	}

	@Override
	public void onMessagesLost(String member, long count) {
		// awaitReceived fails
	}

	Function<Note, @Nullable Note> ask() {
		String callee = Applications.name(CALLEE);
		return (note) -> this.cluster.ask(callee, "echo").payload(note).answer(Note.class);
	}

	/**
	 * Uses Spring's default client. Without an executor, each request starts a thread.
	 */
	Function<Note, @Nullable Note> postWithHttpClient() {
		HttpClient.Builder client = HttpClient.newBuilder()
			.version(HttpClient.Version.HTTP_1_1)
			.executor(Executors.newCachedThreadPool());
		if (this.security == Security.TLS) {
			client.sslContext(sslContext());
		}
		return post(new JdkClientHttpRequestFactory(client.build()));
	}

	Function<Note, @Nullable Note> postWithUrlConnection() {
		if (this.security == Security.TLS) {
			HttpsURLConnection.setDefaultSSLSocketFactory(sslContext().getSocketFactory());
		}
		return post(new SimpleClientHttpRequestFactory());
	}

	private Function<Note, @Nullable Note> post(ClientHttpRequestFactory requests) {
		RestClient client = RestClient.builder()
			.requestFactory(requests)
			.baseUrl(((this.security == Security.TLS) ? "https://" : "http://") + Applications.HOST + ":" + HTTP_PORT)
			.build();
		return (note) -> client.post().uri("/echo").body(note).retrieve().body(Note.class);
	}

	private SSLContext sslContext() {
		return this.context.getBean(SslBundles.class).getBundle(Applications.BUNDLE).createSslContext();
	}

	enum Security {

		NONE, KEY, TLS

	}

	@RemoteEvent
	record Event(String text) {
	}

	record GroupEvent(String text) {
	}

	@EnableAutoConfiguration
	@RestController
	static class Handlers {

		private final AtomicLong received = new AtomicLong();

		@EventListener
		void on(Event event) {
			this.received.incrementAndGet();
		}

		@EventListener
		void on(GroupEvent event) {
			this.received.incrementAndGet();
		}

		@OnQuery("echo")
		@PostMapping("/echo")
		Note echo(@RequestBody Note note) {
			return note;
		}

	}

}
