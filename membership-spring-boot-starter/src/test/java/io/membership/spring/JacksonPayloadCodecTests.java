package io.membership.spring;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

import org.springframework.context.ApplicationEvent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Which classes are refused. {@code PayloadTests} covers Lombok and Kotlin. */
class JacksonPayloadCodecTests {

	private final PayloadCodec codec = new JacksonPayloadCodec();

	@Test
	void theFlagOfAJavaBeanIsNamedAfterItsAccessors() {
		Object received = this.codec.decode("{\"dryRun\":true}".getBytes(StandardCharsets.UTF_8), Deploy.class);
		assertThat(((Deploy) received).isDryRun()).isTrue();
	}

	@Test
	void aSubclassCanHideAnInheritedFlag() {
		assertThat(this.codec.encode(new PublicDeploy())).asString().isEqualTo("{}");
	}

	@Test
	void transientAndIgnoredFieldsAreOmitted() {
		assertThat(this.codec.encode(new Omissions())).asString().isEqualTo("{}");
		assertThat(this.codec.encode(new Login("ada", "secret"))).asString().isEqualTo("{\"user\":\"ada\"}");
		PayloadCodec snakeCase = new JacksonPayloadCodec(
				(json) -> json.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE));
		assertThat(snakeCase.encode(new Omissions())).asString().isEqualTo("{}");
	}

	@ParameterizedTest
	@MethodSource
	void aLostFieldIsRefusedAtEachSendWhereverItIs(Object payload) {
		assertRefused(payload, "[isActive]");
		assertRefused(payload, "[isActive]");
	}

	static List<Object> aLostFieldIsRefusedAtEachSendWhereverItIs() {
		Flag flag = new Flag();
		return List.of(flag, new FilteredFlag(), new IgnoredGetter(), Map.of("key", List.of(Optional.of(flag))),
				new Tree<>(flag, List.of()), new Typed(flag), new Unwrapped(flag));
	}

	@Test
	void aTransientPropertyDoesNotHideALostField() {
		assertRefused(new FlagWithNote(), "[isActive]");
	}

	@Test
	void theSourceOfAnApplicationEventDoesNotHideALostField() {
		assertRefused(new Toggled("shop", true), "[isActive]");
	}

	@Test
	void aClassWithoutPropertiesIsRefused() {
		assertRefused(new Hidden(), "[count]");
	}

	@Test
	void aGetterThatConvertsTheElementsIsRefused() {
		assertRefused(new Visits(), "[times]");
	}

	@Test
	void aJdkClassThatWouldArriveEmptyNeedsASerializer() {
		BitSet bits = BitSet.valueOf(new long[] { 2 });
		assertRefused(bits, "[words]");
		PayloadCodec custom = new JacksonPayloadCodec(
				(json) -> json.addModule(new SimpleModule().addSerializer(BitSet.class, ToStringSerializer.instance)));
		assertThat(custom.encode(bits)).asString().isEqualTo("\"{1}\"");
	}

	@Test
	void genericRecursiveAndJdkTypesArriveEqual() {
		Tree<UUID> leaf = new Tree<>(new UUID(1, 2), List.of());
		Values sent = new Values(new Tree<>(new UUID(3, 4), List.of(leaf)), URI.create("urn:tea"), Locale.FRANCE,
				Currency.getInstance("EUR"), ZoneId.of("UTC"), Map.entry("tea", 3));
		assertThat(roundTrip(sent)).isEqualTo(sent);
		assertThat((Throwable) roundTrip(new IllegalStateException("full"))).hasMessage("full");
	}

	@Test
	void anApplicationEventArrivesEqual() {
		Opened sent = new Opened("shop");
		assertThat(roundTrip(sent)).usingRecursiveComparison().isEqualTo(sent);
	}

	@Test
	void additionalPropertiesArrive() {
		Extensible sent = new Extensible();
		sent.extras.put("tea", "green");
		assertThat(roundTrip(sent)).usingRecursiveComparison().isEqualTo(sent);
	}

	private Object roundTrip(Object sent) {
		return this.codec.decode(this.codec.encode(sent), sent.getClass());
	}

	private void assertRefused(Object payload, String fields) {
		assertThatIllegalArgumentException().isThrownBy(() -> this.codec.encode(payload))
			.withMessageContainingAll(fields, "@JsonProperty", "@JsonIgnore", "mix-in");
	}

	record Tree<T>(T value, List<Tree<T>> children) {
	}

	record Values(Tree<UUID> tree, URI uri, Locale locale, Currency currency, ZoneId zone,
			Map.Entry<String, Integer> entry) {
	}

	record Typed(@JsonTypeInfo(use = JsonTypeInfo.Id.NAME) Flag flag) {
	}

	record Unwrapped(@JsonUnwrapped Flag flag) {
	}

	record Login(@JsonProperty("user") String name, @JsonIgnore String password) {
	}

	static class Deploy {

		private boolean isDryRun;

		public boolean isDryRun() {
			return this.isDryRun;
		}

		public void setDryRun(boolean dryRun) {
			this.isDryRun = dryRun;
		}

	}

	@JsonIgnoreProperties("dryRun")
	static class PublicDeploy extends Deploy {

	}

	static class Flag {

		private boolean isActive = true;

		public boolean isActive() {
			return this.isActive;
		}

	}

	@JsonIncludeProperties("active")
	static class FilteredFlag extends Flag {

	}

	@JsonIgnoreProperties("active")
	static class IgnoredGetter extends Flag {

	}

	static class FlagWithNote extends Flag {

		private transient String note;

		public String getNote() {
			return this.note;
		}

		public void setNote(String note) {
			this.note = note;
		}

	}

	static class Hidden {

		int count;

	}

	@JsonIgnoreProperties("byClass")
	static class Omissions {

		transient int cachedHash;

		@JsonIgnore
		int byField;

		int byClass;

		private int byGetter;

		@JsonIgnore
		public int getByGetter() {
			return this.byGetter;
		}

	}

	static class Visits {

		private final List<Instant> times = List.of(Instant.ofEpochSecond(7));

		public List<Long> getTimes() {
			return this.times.stream().map(Instant::toEpochMilli).toList();
		}

	}

	static class Extensible {

		@JsonAnyGetter
		@JsonAnySetter
		private final Map<String, String> extras = new HashMap<>();

	}

	public static class Opened extends ApplicationEvent {

		public Opened(Object source) {
			super(source);
		}

	}

	public static class Toggled extends ApplicationEvent {

		private final boolean isActive;

		public Toggled(Object source, boolean isActive) {
			super(source);
			this.isActive = isActive;
		}

		public boolean isActive() {
			return this.isActive;
		}

	}

}
