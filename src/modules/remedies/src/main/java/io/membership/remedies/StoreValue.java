package io.membership.remedies;

import java.time.Instant;

import io.membership.wire.ByteReader;
import io.membership.wire.ByteWriter;
import io.membership.wire.WireDrop;
import io.membership.wire.WireException;

/** An immutable value in the {@link RemediationStore}, with a canonical encoding. */
interface StoreValue {

	/** Maximum length of a string, in bytes. */
	int MAX_TEXT = 1024;

	/** Writes this value. */
	void write(ByteWriter out);

	/** Returns the encoded value. */
	default byte[] encode() {
		ByteWriter out = new ByteWriter();
		write(out);
		return out.toByteArray();
	}

	/** Returns the enum constant for an untrusted ordinal. */
	static <E> E constant(E[] all, int number) throws WireException {
		if (number >= all.length) {
			throw new WireException(WireDrop.MALFORMED, "unknown constant " + number);
		}
		return all[number];
	}

	/**
	 * A candidate for the acting member.
	 *
	 * @param run identifies the run of the member; see
	 * {@link io.membership.ClusterMember#runId()}
	 * @param since when its remediation loop started, in epoch milliseconds
	 * @param ready whether it passes its self-check
	 */
	record Actor(long run, long since, boolean ready) implements StoreValue {

		@Override
		public void write(ByteWriter out) {
			out.number(this.run).number(this.since).u8(this.ready ? 1 : 0);
		}

		static Actor read(ByteReader in) throws WireException {
			return new Actor(in.number(), in.number(), in.u8() == 1);
		}

	}

	/**
	 * An event in the history.
	 *
	 * @param event the event
	 */
	record Entry(RemedyEvent event) implements StoreValue {

		@Override
		public void write(ByteWriter out) {
			RemedyStep step = this.event.step();
			out.u8(this.event.kind().ordinal())
				.u8((step != null) ? step.ordinal() + 1 : 0)
				.text(this.event.member())
				.text(this.event.remedy())
				.text(this.event.reason())
				.text(this.event.actor())
				.number(this.event.at().toEpochMilli());
		}

		static Entry read(ByteReader in) throws WireException {
			RemedyEvent.Kind kind = constant(RemedyEvent.Kind.values(), in.u8());
			int step = in.u8();
			RemedyStep taken = (step == 0) ? null : constant(RemedyStep.values(), step - 1);
			return new Entry(new RemedyEvent(kind, in.text(MAX_TEXT), taken, in.text(MAX_TEXT), in.text(MAX_TEXT),
					in.text(MAX_TEXT), Instant.ofEpochMilli(in.number())));
		}

	}

}
