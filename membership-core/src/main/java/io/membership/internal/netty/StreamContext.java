package io.membership.internal.netty;

import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.runtime.stream.ByteBudget;

/** State shared by the connections of one member. */
record StreamContext(TransportOptions options, LoopRuntime runtime, ErrorBoundary boundary, ByteBudget budget) {

	TimerQueue timers() {
		return runtime().timers();
	}

}
