package io.membership.channel;

/** Metrics of channels without a member. */
public final class ChannelFixture {

	private ChannelFixture() {
	}

	/**
	 * Returns the figures of a member that has opened some channels.
	 * @param channels names of the channels
	 * @return the figures
	 */
	public static MemberChannelMetrics figures(String... channels) {
		MemberChannelMetrics figures = new MemberChannelMetrics();
		for (String channel : channels) {
			open(figures, channel);
		}
		return figures;
	}

	/**
	 * Adds a channel, as a member does that opens it.
	 * @param figures the figures of the member
	 * @param channel name of the channel
	 */
	public static void open(MemberChannelMetrics figures, String channel) {
		figures.of(channel);
	}

}
