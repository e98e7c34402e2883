package io.membership.jobs.internal.guard;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.membership.internal.spi.WorkerPool;
import io.membership.jobs.internal.guard.GuardedJob.Call;
import kotlin.coroutines.AbstractCoroutineContextElement;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.Job;
import kotlinx.coroutines.ThreadContextElement;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

import org.springframework.aop.ProxyMethodInvocation;

/**
 * Keeps a job on this member until a Kotlin coroutine has ended, and cancels the
 * coroutine where a thread would be interrupted. Spring's proxies represent the coroutine
 * as a {@link Mono}. Canceling that would hide the end of the coroutine, so this class
 * adds itself to the coroutine's context, where it finds the {@link Job} to cancel
 * instead. Loaded only for suspending functions.
 */
final class GuardedCoroutine extends AbstractCoroutineContextElement implements ThreadContextElement<Boolean> {

	private final CompletableFuture<Job> coroutineJob;

	private final Call call;

	private GuardedCoroutine(CompletableFuture<Job> coroutineJob, Call call) {
		// Use a separate key, so that the element of a nested guarded call does not
		// replace this one.
		super(new CoroutineContext.Key<GuardedCoroutine>() {
		});
		this.coroutineJob = coroutineJob;
		this.call = call;
	}

	/**
	 * Returns a {@link Mono} that runs the function if this member may.
	 * @param invocation the call of the function
	 * @param job its job
	 * @param begin starts a call on the current thread, and returns what ends it
	 * @param cancelable whether the caller can cancel it. The scheduler cannot, because
	 * it would do so at shutdown, which waits for running jobs
	 */
	static Object createGuardedMono(ProxyMethodInvocation invocation, GuardedJob job,
			Supplier<@Nullable Runnable> begin, boolean cancelable) {
		return Mono.create((sink) -> {
			Runnable end = begin.get();
			if (end == null) {
				sink.success();
				return;
			}
			CompletableFuture<Job> coroutine = new CompletableFuture<>();
			Runnable cancel = () -> cancel(coroutine);
			GuardedCoroutine element = new GuardedCoroutine(coroutine, job.detachCallFromThread(cancel));
			if (cancelable) {
				sink.onCancel(cancel::run);
			}
			element.startCoroutine(invocation, sink, end);
		});
	}

	/** Uses a new thread, because a coroutine can resume on the one that cancels it. */
	@SuppressWarnings("FutureReturnValueIgnored") // The future never fails.
	private static void cancel(CompletableFuture<Job> coroutine) {
		coroutine.thenAcceptAsync((job) -> job.cancel(new CancellationException("The job was interrupted")),
				(task) -> WorkerPool.runOnNewThread("membership-guard-cancel", task));
	}

	private void startCoroutine(ProxyMethodInvocation invocation, MonoSink<Object> sink, Runnable end) {
		proceedInContext(invocation).doOnTerminate(end)
			.contextWrite(sink.contextView())
			.subscribe(null, sink::error, sink::success);
	}

	private Mono<Void> proceedInContext(ProxyMethodInvocation invocation) {
		try {
			@Nullable Object[] arguments = invocation.getArguments().clone();
			if (arguments[arguments.length - 1] instanceof Continuation<?> caller) {
				arguments[arguments.length - 1] = new ContextHolder(caller.getContext().plus(this));
			}
			return (invocation.invocableClone(arguments).proceed() instanceof Publisher<?> result)
					? Mono.from(result).then() : Mono.empty();
		}
		catch (Throwable ex) {
			return Mono.error(ex);
		}
	}

	@Override
	public Boolean updateThreadContext(CoroutineContext context) {
		Job job = context.get(Job.Key);
		if (job != null) {
			// Child coroutines also call this method, but only the first Job is kept. It
			// is their parent, so canceling it cancels them all.
			this.coroutineJob.complete(job);
		}
		this.call.onCoroutineResumed();
		return true;
	}

	@Override
	public void restoreThreadContext(CoroutineContext context, Boolean state) {
		this.call.onCoroutineSuspended();
	}

	/** Passes a context to Spring, which starts a new coroutine with it. */
	private record ContextHolder(CoroutineContext context) implements Continuation<Object> {

		@Override
		public CoroutineContext getContext() {
			return this.context;
		}

		@Override
		public void resumeWith(Object result) {
			throw new IllegalStateException("This continuation only carries a context and cannot be resumed");
		}

	}

}
