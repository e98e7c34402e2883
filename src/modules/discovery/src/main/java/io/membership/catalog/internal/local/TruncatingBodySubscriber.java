package io.membership.catalog.internal.local;

import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

import org.jspecify.annotations.Nullable;

/** Reads the beginning of a body and discards the rest. */
public final class TruncatingBodySubscriber implements HttpResponse.BodySubscriber<String> {

	private final CompletableFuture<String> body = new CompletableFuture<>();

	private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

	private final int maxBytes;

	private Flow.@Nullable Subscription subscription;

	public TruncatingBodySubscriber(int maxBytes) {
		this.maxBytes = maxBytes;
	}

	@Override
	public CompletionStage<String> getBody() {
		return this.body;
	}

	@Override
	public void onSubscribe(Flow.Subscription given) {
		this.subscription = given;
		given.request(1);
	}

	@Override
	public void onNext(List<ByteBuffer> buffers) {
		for (ByteBuffer buffer : buffers) {
			int wanted = Math.min(buffer.remaining(), this.maxBytes - this.bytes.size());
			byte[] part = new byte[wanted];
			buffer.get(part);
			this.bytes.writeBytes(part);
		}
		Flow.Subscription current = this.subscription;
		if (current == null) {
			return;
		}
		if (this.bytes.size() >= this.maxBytes) {
			current.cancel();
			onComplete();
		}
		else {
			current.request(1);
		}
	}

	@Override
	public void onError(Throwable failure) {
		this.body.completeExceptionally(failure);
	}

	@Override
	public void onComplete() {
		this.body.complete(this.bytes.toString(StandardCharsets.UTF_8));
	}

}
