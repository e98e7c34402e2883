package io.membership.console.internal.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

import io.membership.console.internal.history.ClusterHistory;
import io.membership.console.internal.history.HistoryStream;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * Servlet filter that streams a cluster's history as server-sent events, which an
 * actuator endpoint cannot do portably. Uses non-blocking writes, so an open stream does
 * not hold a thread.
 */
public final class EventStreamFilter implements Filter, AopInfrastructureBean {

	private final EndpointPath path;

	private final Supplier<ClusterHistory> history;

	public EventStreamFilter(EndpointPath path, Supplier<ClusterHistory> history) {
		this.path = path;
		this.history = history;
	}

	@Override
	public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		String rest = ServletRequests.rest(request, this.path);
		if (!EventStreams.PATH.equals(rest) || !(request instanceof HttpServletRequest http)
				|| !ServletRequests.accepts(http, EventStreams.TYPE)) {
			chain.doFilter(request, response);
			return;
		}

		ClusterHistory history = this.history.get();

		open(http, (HttpServletResponse) response, history);
	}

	private static void open(HttpServletRequest request, HttpServletResponse response, ClusterHistory history)
			throws IOException {
		EventStreams.HEADERS.forEach(response::setHeader);
		AsyncContext async = request.startAsync();
		async.setTimeout(0);
		Connection connection = new Connection(async, response.getOutputStream());
		HistoryStream stream = history.open(EventStreams.position(request.getHeader("Last-Event-ID")), connection);
		if (stream == null) {
			response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
			async.complete();
			return;
		}
		connection.listen(stream);
	}

	/** A client connection that is written to whenever the container reports it ready. */
	private static final class Connection implements HistoryStream.Output, WriteListener, AsyncListener {

		private final AsyncContext async;

		private final ServletOutputStream output;

		private volatile @Nullable HistoryStream stream;

		private volatile boolean open;

		private volatile boolean ended;

		private boolean unsent;

		Connection(AsyncContext async, ServletOutputStream output) {
			this.async = async;
			this.output = output;
		}

		void listen(HistoryStream source) {
			this.stream = source;
			this.async.addListener(this);
			this.output.setWriteListener(this);
		}

		@Override
		public boolean isReady() {
			if (!this.open || this.ended || !this.output.isReady()) {
				return false;
			}
			if (this.unsent) {
				this.unsent = false;
				try {
					this.output.flush();
				}
				catch (IOException ex) {
					throw new IllegalStateException("The client has disconnected", ex);
				}
				return this.output.isReady();
			}
			return true;
		}

		@Override
		public void write(String text) throws IOException {
			this.unsent = true;
			this.output.write(text.getBytes(StandardCharsets.UTF_8));
		}

		@Override
		public void close() {
			if (!this.ended) {
				this.ended = true;
				this.async.complete();
			}
		}

		@Override
		public void onWritePossible() {
			this.open = true;
			HistoryStream source = this.stream;
			if (source != null) {
				source.proceed();
			}
		}

		@Override
		public void onError(Throwable problem) {
			end();
		}

		@Override
		public void onError(AsyncEvent event) {
			end();
		}

		@Override
		public void onTimeout(AsyncEvent event) {
			end();
		}

		@Override
		public void onComplete(AsyncEvent event) {
			this.ended = true;
			end();
		}

		@Override
		public void onStartAsync(AsyncEvent event) {
			// nothing to do
		}

		private void end() {
			HistoryStream source = this.stream;
			if (source != null) {
				source.close();
			}
		}

	}

}
