package io.membership.internal.runtime.stream;

import java.nio.ByteBuffer;

import io.membership.internal.netty.TestFrames;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class FrameBufferTests {

	private static final int BUDGET = 10_000;

	private final ByteBudget budget = new ByteBudget(BUDGET);

	@Test
	void aDeclaredLengthAllocatesNothing() throws FrameRefusedException {
		FrameBuffer buffer = buffer(100_000);
		assertThat(buffer.add(ByteBuffer.wrap(TestFrames.header(90_000)))).isNull();
		assertThat(BUDGET - this.budget.availableBytes()).isEqualTo(TestFrames.HEADER);
	}

	@Test
	void theAllocationIsAtMostFiftyPercentLargerThanTheReceivedData() throws FrameRefusedException {
		FrameBuffer buffer = buffer(100_000);
		assertThat(buffer.add(ByteBuffer.wrap(TestFrames.header(50_000)))).isNull();
		for (int arrived = 104; arrived < 6000; arrived += 100) {
			assertThat(buffer.add(ByteBuffer.wrap(new byte[100]))).isNull();
			assertThat(BUDGET - this.budget.availableBytes()).isBetween((long) arrived, (long) (1.5 * arrived));
		}
		buffer.release();
		buffer.release();
		assertThat(this.budget.availableBytes()).isEqualTo(BUDGET);
	}

	@Test
	void theWholeBudgetCanBeUsed() throws FrameRefusedException {
		FrameBuffer buffer = buffer(100_000);
		byte[] frame = TestFrames.frame(BUDGET - TestFrames.HEADER);
		for (int i = 0; i < BUDGET - 10; i += 10) {
			assertThat(buffer.add(ByteBuffer.wrap(frame, i, 10))).isNull();
		}
		assertThat(buffer.add(ByteBuffer.wrap(frame, BUDGET - 10, 10))).isEqualTo(frame);
		assertThat(this.budget.availableBytes()).as("until the stream has ended").isZero();
		buffer.release();
		assertThat(this.budget.availableBytes()).isEqualTo(BUDGET);
	}

	@Test
	void moreThanTheBudgetIsRefused() throws FrameRefusedException {
		FrameBuffer first = buffer(100_000);
		FrameBuffer second = buffer(100_000);
		first.add(ByteBuffer.allocate(TestFrames.HEADER + 7000).put(0, TestFrames.header(50_000)));
		assertThatExceptionOfType(FrameRefusedException.class)
			.isThrownBy(
					() -> second.add(ByteBuffer.allocate(TestFrames.HEADER + 3000).put(0, TestFrames.header(50_000))))
			.satisfies((refused) -> assertThat(refused.reason()).isEqualTo(TransportDrop.BYTE_BUDGET));
	}

	private FrameBuffer buffer(int maxFrameBytes) {
		return new FrameBuffer(TestFrames.scanner(), this.budget, maxFrameBytes);
	}

}
