package io.membership.internal.netty;

import java.io.IOException;
import java.util.function.Supplier;

import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.TransportFactory;
import org.jspecify.annotations.Nullable;

/**
 * A factory that lives as long as its transports: created with the first, closed after
 * the last.
 */
final class SharedTransportFactory implements TransportFactory {

	private final Supplier<NettyTransportFactory> factorySupplier;

	private @Nullable NettyTransportFactory currentFactory;

	private int referenceCount;

	SharedTransportFactory(Supplier<NettyTransportFactory> factorySupplier) {
		this.factorySupplier = factorySupplier;
	}

	@Override
	public Transport bind(TransportOptions options) throws IOException {
		NettyTransportFactory factory = acquireFactory();
		try {
			NettyTransport transport = factory.bindTransport(options);
			transport.whenClosed(this::releaseFactory);
			return transport;
		}
		catch (IOException | RuntimeException | Error ex) {
			releaseFactory();
			throw ex;
		}
	}

	private synchronized NettyTransportFactory acquireFactory() {
		NettyTransportFactory factory = this.currentFactory;
		if (factory == null) {
			factory = this.factorySupplier.get();
			this.currentFactory = factory;
		}
		this.referenceCount++;
		return factory;
	}

	private void releaseFactory() {
		NettyTransportFactory unused = null;
		synchronized (this) {
			if (--this.referenceCount == 0) {
				unused = this.currentFactory;
				this.currentFactory = null;
			}
		}
		if (unused != null) {
			unused.close();
		}
	}

}
