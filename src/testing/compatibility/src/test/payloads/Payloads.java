package payloads;

import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.membership.spring.JacksonPayloadCodec;
import lombok.AllArgsConstructor;
import lombok.Builder;
import lombok.Data;
import lombok.Getter;
import lombok.NoArgsConstructor;
import lombok.Value;
import lombok.experimental.SuperBuilder;
import lombok.extern.jackson.Jacksonized;
import tools.jackson.databind.annotation.JsonDeserialize;

/** Supplies the table of {@code PayloadTests}, and passes a payload through the codec. */
public class Payloads implements Supplier<List<Object>>, BiFunction<Object, Boolean, Object> {

	private final JacksonPayloadCodec codec = new JacksonPayloadCodec();

	@Override
	public List<Object> get() {
		return List.of(
				new JavaRecord("tea", true, true, 3, Instant.ofEpochSecond(7), List.of(Thread.State.BLOCKED)),
				new RecordWithFlagAndField(true, "full"),
				new RecordWithFlagAndGetter(true, 3),
				with(new PublicField(), (it) -> it.isActive = true),
				with(new JavaBean(), (it) -> it.setActive(true)),
				new ParameterNamedAfterGetter(true),
				new TwoParametersNamedAfterGetters("tea", true),
				new ParameterNamedAfterField(true, true),
				new AnnotatedConstructor(true),
				new NonPublicCreator(true),
				new NonPublicConstructor(true),
				new InheritedFlag(true),
				new TwoConstructors(true),
				new PrivateConstructor(true),
				FactoryCreator.of(true),
				new CreatorThatNamesTheField(true),
				new CreatorThatNamesTheGetter(true),
				LombokValueWithFactory.of(true),
				new HandWrittenBuilder.Maker().withActive(true).build(),
				new LombokValue("tea", true, true, true, 3),
				new LombokValueWithAcronym(true),
				new LombokValueWithJsonProperty(true, true),
				with(new LombokData(), (it) -> {
					it.setActive(true);
					it.setIsKnown(true);
					it.setXAxis(3);
				}),
				new LombokWithoutSetters("tea", true),
				LombokBuilder.builder().isActive(true).isKnown(true).xAxis(3).build(),
				LombokSubclass.builder().isActive(true).name("tea").build(),
				new KotlinData("tea", true, true, 3),
				new KotlinDefaults("tea", true, List.of(3)),
				new KotlinFlagAndField(true, "full"),
				new KotlinFlagAndGetter(true, 3),
				new KotlinNonPublic("tea", 3),
				KotlinDerived.example(),
				with(new KotlinBean(), (it) -> it.setActive(true)));
	}

	@Override
	public Object apply(Object payload, Boolean withMixIn) {
		JacksonPayloadCodec codec = withMixIn
				? new JacksonPayloadCodec((json) -> json.addMixIn(payload.getClass(), FlagsMixIn.class)) : this.codec;
		return codec.decode(codec.encode(payload), payload.getClass());
	}

	private static <T> T with(T payload, Consumer<T> values) {
		values.accept(payload);
		return payload;
	}

	static class FlagsMixIn {
		@JsonProperty
		boolean isActive, isKnown, isVIP;
	}

	record JavaRecord(String name, boolean isActive, Boolean isKnown, int xAxis, Instant at, List<Thread.State> states) {
	}

	record RecordWithFlagAndField(boolean isError, String error) {
	}

	record RecordWithFlagAndGetter(boolean isError, int code) {
		public String getError() {
			return "E" + this.code;
		}
	}

	static class PublicField {
		public boolean isActive;
	}

	static class JavaBean {
		private boolean isActive;

		public boolean isActive() {
			return this.isActive;
		}

		public void setActive(boolean active) {
			this.isActive = active;
		}
	}

	static class ParameterNamedAfterGetter {
		private final boolean isActive;

		public ParameterNamedAfterGetter(boolean active) {
			this.isActive = active;
		}

		public boolean isActive() {
			return this.isActive;
		}
	}

	@Getter
	static class TwoParametersNamedAfterGetters {
		private final String name;
		private final boolean isActive;

		public TwoParametersNamedAfterGetters(String name, boolean active) {
			this.name = name;
			this.isActive = active;
		}
	}

	static class ParameterNamedAfterField {
		private final boolean isActive;
		private final Boolean isKnown;

		public ParameterNamedAfterField(boolean isActive, Boolean isKnown) {
			this.isActive = isActive;
			this.isKnown = isKnown;
		}

		public boolean isActive() {
			return this.isActive;
		}

		public Boolean getKnown() {
			return this.isKnown;
		}
	}

	@Getter
	static class AnnotatedConstructor {
		private final boolean isActive;

		@JsonCreator
		AnnotatedConstructor(@JsonProperty("active") boolean flag) {
			this.isActive = flag;
		}
	}

	@Getter
	static class NonPublicCreator {
		private final boolean isActive;

		@JsonCreator
		NonPublicCreator(boolean active) {
			this.isActive = active;
		}
	}

	@Getter
	static class NonPublicConstructor {
		private final boolean isActive;

		NonPublicConstructor(boolean active) {
			this.isActive = active;
		}
	}

	static class InheritedFlag extends NonPublicConstructor {
		public InheritedFlag(boolean active) {
			super(active);
		}
	}

	@Getter
	@NoArgsConstructor
	static class TwoConstructors {
		private boolean isActive;

		TwoConstructors(boolean active) {
			this.isActive = active;
		}
	}

	@Getter
	@NoArgsConstructor
	static class PrivateConstructor {
		private boolean isActive;

		private PrivateConstructor(boolean active) {
			this.isActive = active;
		}
	}

	@Value
	static class FactoryCreator {
		boolean isActive;

		@JsonCreator
		static FactoryCreator of(boolean active) {
			return new FactoryCreator(active);
		}
	}

	@Getter
	static class CreatorThatNamesTheField {
		private final boolean isActive;

		@JsonCreator
		public CreatorThatNamesTheField(@JsonProperty("isActive") boolean active) {
			this.isActive = active;
		}
	}

	@Getter
	static class CreatorThatNamesTheGetter {
		private final boolean isActive;

		@JsonCreator
		public CreatorThatNamesTheGetter(@JsonProperty("active") boolean active) {
			this.isActive = active;
		}
	}

	@Value
	static class LombokValueWithFactory {
		boolean isActive;

		public static LombokValueWithFactory of(boolean active) {
			return new LombokValueWithFactory(active);
		}
	}

	@Value
	@JsonDeserialize(builder = HandWrittenBuilder.Maker.class)
	static class HandWrittenBuilder {
		boolean isActive;

		static class Maker {
			private boolean active;

			public Maker withActive(boolean active) {
				this.active = active;
				return this;
			}

			public HandWrittenBuilder build() {
				return new HandWrittenBuilder(this.active);
			}
		}
	}

	@Value
	static class LombokValue {
		String name;
		boolean isActive;
		Boolean isKnown;
		boolean issued;
		int xAxis;
	}

	@Value
	static class LombokValueWithAcronym {
		boolean isVIP;
	}

	@Value
	static class LombokValueWithJsonProperty {
		@JsonProperty("on")
		boolean isActive;
		@JsonProperty
		boolean isVIP;
	}

	@Data
	static class LombokData {
		private boolean isActive;
		private Boolean isKnown;
		private int xAxis;
	}

	@Getter
	@NoArgsConstructor
	@AllArgsConstructor
	static class LombokWithoutSetters {
		private String name;
		private boolean isActive;
	}

	@Value
	@Builder
	@Jacksonized
	static class LombokBuilder {
		boolean isActive;
		Boolean isKnown;
		int xAxis;
	}

	@Getter
	@SuperBuilder
	static class LombokSuperclass {
		private final boolean isActive;
	}

	@Getter
	@SuperBuilder
	@Jacksonized
	static class LombokSubclass extends LombokSuperclass {
		private final String name;
	}

}
