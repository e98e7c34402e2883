package io.membership.benchmarks.application;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

import org.jgroups.JChannel;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.TCPPING;
import org.jgroups.stack.ProtocolStack;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * A JGroups channel on loopback. Like the starter's member, it is created with the beans
 * and joins when the lifecycles start.
 */
@Component
@ConditionalOnClass(JChannel.class)
class JGroupsLifecycle implements SmartLifecycle {

	private final JChannel channel;

	JGroupsLifecycle(Environment environment) throws Exception {
		// tcp.xml enables Nagle's algorithm, which delays single messages
		System.setProperty("tcp-nodelay", "true");
		this.channel = new JChannel("tcp.xml");
		InetAddress host = InetAddress.getLoopbackAddress();
		int port = environment.getRequiredProperty("benchmark.port", Integer.class);
		int seed = environment.getProperty("benchmark.seed", Integer.class, port);
		ProtocolStack stack = this.channel.getProtocolStack();
		stack.getTransport().setBindAddress(host);
		stack.getTransport().setBindPort(port);
		stack.getTransport().getDiagnosticsHandler().setEnabled(false);
		stack.<FD_SOCK2>findProtocol(FD_SOCK2.class).setBindAddress(host);
		stack.<TCPPING>findProtocol(TCPPING.class)
			.setInitialHosts(List.of(new InetSocketAddress(host, seed)))
			.setPortRange(0);
	}

	@Override
	public void start() {
		try {
			this.channel.connect("benchmark");
		}
		catch (Exception ex) {
			throw new IllegalStateException("Cannot connect the channel", ex);
		}
	}

	@Override
	public void stop() {
		this.channel.close();
	}

	@Override
	public boolean isRunning() {
		return this.channel.isConnected();
	}

}
