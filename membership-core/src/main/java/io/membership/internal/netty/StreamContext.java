package io.membership.internal.netty;

import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.TransportOptions;

/** State shared by the streams of one member. */
record StreamContext(TransportOptions options, LoopRuntime runtime, ErrorBoundary boundary, ByteBudget budget) {

	TimerQueue timers() {
		return runtime().timers();
	}

	FrameBuffer newBuffer(FrameScanner scanner) {
		return new FrameBuffer(scanner, budget(), options().maxFrameBytes());
	}

}
