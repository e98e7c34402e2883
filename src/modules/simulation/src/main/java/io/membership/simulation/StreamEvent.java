package io.membership.simulation;

/** Data or a state change of a stream, handled on the event loop of a node. */
final class StreamEvent extends NodeEvent {

	private final byte[] data;

	private final Runnable work;

	StreamEvent(byte[] data, Runnable work) {
		super(Kind.STREAM);
		this.data = data;
		this.work = work;
	}

	@Override
	public void fire() {
		throw new IllegalStateException("a stream event must be dispatched to its node, not scheduled");
	}

	@Override
	void handle() {
		this.work.run();
	}

	@Override
	byte[] payload() {
		return this.data;
	}

}
