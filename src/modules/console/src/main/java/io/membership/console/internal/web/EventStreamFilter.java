package io.membership.console.internal.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

import io.membership.console.internal.history.ClusterHistory;
import io.membership.console.internal.history.HistoryStream;
import io.membership.spring.internal.spi.EndpointPath;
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
		String rest = ServletRequests.pathWithinEndpoint(request, this.path);
		if (!EventStreams.PATH.equals(rest) || !(request instanceof HttpServletRequest http)
				|| !ServletRequests.acceptsMediaType(http, EventStreams.MEDIA_TYPE)) {
			chain.doFilter(request, response);
			return;
		}

		openStream(http, (HttpServletResponse) response, this.history.get());
	}

	private static void openStream(HttpServletRequest request, HttpServletResponse response, ClusterHistory history)
			throws IOException {
		EventStreams.RESPONSE_HEADERS.forEach(response::setHeader);
		AsyncContext async = request.startAsync();
		async.setTimeout(0);
		// Write to the container's own response. A wrapper, such as that of
		// ShallowEtagHeaderFilter, would buffer the endless stream and deliver nothing.
		Connection connection = new Connection(async, async.getResponse().getOutputStream());
		HistoryStream stream = history.openStream(EventStreams.parseLastEventId(request.getHeader("Last-Event-ID")),
				connection);
		if (stream == null) {
			response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
			async.complete();
			return;
		}
		connection.attachStream(stream);
	}

	/** A client connection that is written to whenever the container reports it ready. */
	private static final class Connection implements HistoryStream.Output, WriteListener, AsyncListener {

		private final AsyncContext asyncContext;

		private final ServletOutputStream output;

		private volatile @Nullable HistoryStream stream;

		private volatile boolean becameWritable;

		private volatile boolean responseCompleted;

		private boolean flushPending;

		Connection(AsyncContext asyncContext, ServletOutputStream output) {
			this.asyncContext = asyncContext;
			this.output = output;
		}

		void attachStream(HistoryStream source) {
			this.stream = source;
			this.asyncContext.addListener(this);
			this.output.setWriteListener(this);
		}

		@Override
		public boolean isReady() {
			if (!this.becameWritable || this.responseCompleted || !this.output.isReady()) {
				return false;
			}
			if (this.flushPending) {
				this.flushPending = false;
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
			this.flushPending = true;
			this.output.write(text.getBytes(StandardCharsets.UTF_8));
		}

		@Override
		public void close() {
			if (!this.responseCompleted) {
				this.responseCompleted = true;
				this.asyncContext.complete();
			}
		}

		@Override
		public void onWritePossible() {
			this.becameWritable = true;
			HistoryStream source = this.stream;
			if (source != null) {
				source.writePendingEntries();
			}
		}

		@Override
		public void onError(Throwable problem) {
			closeStream();
		}

		@Override
		public void onError(AsyncEvent event) {
			closeStream();
		}

		@Override
		public void onTimeout(AsyncEvent event) {
			closeStream();
		}

		@Override
		public void onComplete(AsyncEvent event) {
			this.responseCompleted = true;
			closeStream();
		}

		@Override
		public void onStartAsync(AsyncEvent event) {
		}

		private void closeStream() {
			HistoryStream source = this.stream;
			if (source != null) {
				source.close();
			}
		}

	}

}
