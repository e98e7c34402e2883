package io.membership.internal.netty;

import java.nio.channels.spi.SelectorProvider;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;

/** The kinds of sockets that one platform offers. */
enum Sockets {

	/** Linux's native epoll. */
	EPOLL {
		@Override
		IoHandlerFactory ioHandler() {
			return EpollIoHandler.newFactory();
		}

		@Override
		ChannelFactory<Channel> datagramChannelFactory(SocketProtocolFamily family) {
			return () -> new EpollDatagramChannel(family);
		}

		@Override
		ChannelFactory<ServerChannel> serverChannelFactory(SocketProtocolFamily family) {
			return () -> new EpollServerSocketChannel(family);
		}

		@Override
		ChannelFactory<Channel> clientChannelFactory(SocketProtocolFamily family) {
			return () -> new EpollSocketChannel(family);
		}
	},

	/** The JDK's own, which works everywhere. */
	NIO {
		@Override
		IoHandlerFactory ioHandler() {
			return NioIoHandler.newFactory();
		}

		@Override
		ChannelFactory<Channel> datagramChannelFactory(SocketProtocolFamily family) {
			return () -> new NioDatagramChannel(family);
		}

		@Override
		ChannelFactory<ServerChannel> serverChannelFactory(SocketProtocolFamily family) {
			return () -> new NioServerSocketChannel(SelectorProvider.provider(), family);
		}

		@Override
		ChannelFactory<Channel> clientChannelFactory(SocketProtocolFamily family) {
			return () -> new NioSocketChannel(SelectorProvider.provider(), family);
		}
	};

	abstract IoHandlerFactory ioHandler();

	abstract ChannelFactory<Channel> datagramChannelFactory(SocketProtocolFamily family);

	abstract ChannelFactory<ServerChannel> serverChannelFactory(SocketProtocolFamily family);

	abstract ChannelFactory<Channel> clientChannelFactory(SocketProtocolFamily family);

	/** Initializes the classes of these sockets, by opening and closing unbound ones. */
	void preloadClasses() {
		ioHandler();
		preloadClasses(serverChannelFactory(SocketProtocolFamily.INET).newChannel());
		preloadClasses(datagramChannelFactory(SocketProtocolFamily.INET).newChannel());
	}

	private static void preloadClasses(Channel channel) {
		channel.config().setAllocator(Buffers.ALLOCATOR);
		channel.unsafe().closeForcibly();
	}

	/**
	 * Returns epoll if the application has added its native library and the JVM can load
	 * it without a warning, otherwise NIO.
	 */
	static Sockets bestAvailable() {
		try {
			return isNativeAccessAllowed() && Epoll.isAvailable() ? EPOLL : NIO;
		}
		catch (NoClassDefFoundError ex) {
			// The optional epoll dependency is absent.
			return NIO;
		}
	}

	/**
	 * The JVM warns of a library that loads native code, unless
	 * {@code --enable-native-access} or the manifest of the application allows it.
	 */
	private static boolean isNativeAccessAllowed() {
		return Epoll.class.getModule().isNativeAccessEnabled();
	}

}
