package io.membership.compatibility;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.membership.compatibility.SpanCollector.Span;
import io.membership.testing.ApplicationProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Applications with Spring Boot's tracer, which sends their spans to one collector. */
@Tag("slow")
class TracingTests {

	private static final String[] ALL = { "app-0", "app-1", "app-2" };

	@Test
	void aRequestOfAClientIsOneTraceThroughThreeProcesses() {
		try (SpanCollector collector = new SpanCollector(); Applications applications = new Applications()) {
			List<ApplicationProcess> members = Stream.of(false, false, true)
				.map((publisher) -> applications.start("tracing", TracedApplication.class,
						Map.of("publisher", publisher, "management.tracing.sampling.probability", 1,
								"management.tracing.export.zipkin.endpoint", collector.url())))
				.toList();
			members.forEach((each) -> eventually(
					() -> assertThat(each.actuator().get("cluster").at("/counts/alive").asInt()).isEqualTo(3)));
			assertThat(members.get(0).http().get("ask").asInt()).isEqualTo(3);
			eventually(() -> {
				Span request = only(collector.named("http get /ask"));
				Span query = only(collector.named("load send"));
				assertThat(query.parent()).isEqualTo(request.id());
				List<Span> answers = collector.named("load process");
				assertThat(answers).extracting(Span::parent).containsOnly(query.id());
				assertThat(answers).extracting(Span::application).containsExactlyInAnyOrder(ALL);
				Span event = only(collector.named("asked send"));
				assertThat(answers).filteredOn((answer) -> answer.application().equals("app-2"))
					.extracting(Span::id)
					.containsExactly(event.parent());
				List<Span> received = collector.named("asked process");
				assertThat(received).extracting(Span::parent).containsOnly(event.id());
				assertThat(received).extracting(Span::application).containsExactlyInAnyOrder(ALL);
				assertThat(received).extracting(Span::trace).containsOnly(request.trace());
			});
		}
	}

	private static Span only(List<Span> spans) {
		assertThat(spans).hasSize(1);
		return spans.get(0);
	}

}
