package io.membership.benchmarks.application;

import java.net.InetAddress;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;

/** The limit for any library on Netty: a UDP socket and a TCP socket that do nothing. */
final class NettySockets {

	private NettySockets() {
	}

	static void open() {
		EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
		new Bootstrap().group(loop)
			.channel(NioDatagramChannel.class)
			.handler(new ChannelInboundHandlerAdapter())
			.bind(InetAddress.getLoopbackAddress(), 0)
			.syncUninterruptibly();
		new ServerBootstrap().group(loop)
			.channel(NioServerSocketChannel.class)
			.childHandler(new ChannelInboundHandlerAdapter())
			.bind(InetAddress.getLoopbackAddress(), 0)
			.syncUninterruptibly();
	}

}
