package io.membership.spring.integration;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.JacksonPayloadCodec;
import io.membership.spring.OnQuery;
import io.membership.spring.PayloadCodec;
import io.membership.spring.QueryHandlerException;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.internal.spi.PayloadConverter;
import io.membership.testing.Eventually;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.PropertyNamingStrategies;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Payloads between versions of an application, whatever its JSON settings are. */
@Tag("ci")
class PayloadFormatTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class, JacksonAutoConfiguration.class))
		.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0", "membership.profile=local",
				"membership.node-name=self")
		.withBean(Rooms.class);

	@Test
	@Verifies("remote-events-format")
	void fieldsCanBeAddedAndRemovedWhateverTheSettingsOfTheApplicationsMapper() {
		this.runner
			.withPropertyValues("spring.jackson.property-naming-strategy=SNAKE_CASE",
					"spring.jackson.deserialization.fail-on-unknown-properties=true")
			.run((context) -> {
				assertThat(ask(context, "echo", new OldRoom("lobby", 3), String.class))
					.isEqualTo("{\"roomName\":\"lobby\",\"locked\":false}");
				assertThat(ask(context, "echo", new Room("lobby", true), OldRoom.class))
					.isEqualTo(new OldRoom("lobby", 0));
			});
	}

	@Test
	void anOptionalIsSentAsItsValueOrAsNoValue() {
		this.runner.run((context) -> {
			assertThat(ask(context, "find", Optional.empty(), Room.class)).isNull();
			assertThat(ask(context, "find", null, Room.class)).isNull();
			assertThat(ask(context, "find", Optional.of("lobby"), Room.class)).isEqualTo(new Room("lobby", false));
			assertThat(ask(context, "name", new Room("lobby", false), String.class)).isEqualTo("lobby");
			assertThat(ask(context, "echo", null, Room.class)).isNull();
		});
	}

	@Test
	void aJsonNullIsNoValueButNeverAZero() {
		this.runner.run((context) -> {
			assertThat(ask(context, "text", "null", Room.class)).isNull();
			assertThat(ask(context, "echo", "null", Room.class)).isNull();
			ClusterTemplate template = context.getBean(ClusterTemplate.class);
			assertThat(template.query("text").payload("null").timeout(Eventually.TIMEOUT).answers(Room.class))
				.isEmpty();
			assertThat(template.query("text").payload("null").timeout(Eventually.TIMEOUT).stream(Room.class)).isEmpty();
			assertThatIllegalArgumentException().isThrownBy(() -> decode(context, "null", int.class));
			assertThatIllegalArgumentException().isThrownBy(() -> decode(context, "1.5", int.class));
		});
	}

	@Test
	void aListKeepsItsElementTypeOrIsRefusedBeforeTheCall() {
		this.runner.run((context) -> {
			List<Room> rooms = List.of(new Room("lobby", false), new Room("vault", true));
			assertThatIllegalArgumentException().isThrownBy(() -> ask(context, "locked", rooms, List.class))
				.withMessageContainingAll("java.util.List", "[].class", "ParameterizedTypeReference");
			assertThatIllegalArgumentException()
				.isThrownBy(() -> context.getBean(ClusterTemplate.class).query("locked", rooms, Map.class));
			assertThat(ask(context, "locked", rooms, Room[].class)).containsExactly(rooms.get(1));
			assertThat(context.getBean(Rooms.class).calls).hasValue(1);
		});
	}

	@Test
	void anErrorNamesTheFieldAndQuotesNeitherValuesNorMapKeys() {
		this.runner.run((context) -> assertThatIllegalArgumentException()
			.isThrownBy(() -> decode(context, "{\"floors\":{\"secret\":[{\"locked\":\"secret\"}]}}", House.class))
			.withMessageContaining("$.floors.*[0].locked")
			.withMessageNotContaining("secret")
			.withNoCause());
	}

	@Test
	void oneBeanCustomizesTheFormatAndTwoFailTheStartup() {
		ApplicationContextRunner custom = this.runner.withBean(PayloadCodec.class, () -> new JacksonPayloadCodec(
				(json) -> json.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)));
		custom.run((context) -> assertThat(ask(context, "echo", new OldRoom("lobby", 3), String.class))
			.isEqualTo("{\"room_name\":\"lobby\",\"locked\":false}"));
		custom.withBean("second", PayloadCodec.class, () -> new JacksonPayloadCodec())
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("PayloadCodec"));
	}

	@Test
	void finalFieldsWithGettersKeepTheSendersValues() {
		Booking sent = new Booking(new Room("lobby", true), 2);
		sent.getGuests().add("Ada");
		PayloadCodec codec = new JacksonPayloadCodec();
		assertThat(codec.decode(codec.encode(sent), Booking.class)).usingRecursiveComparison().isEqualTo(sent);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void theSenderOfARequestAnEventOrAResponseSeesTheRefusedFieldsAndTheRemedy(CapturedOutput output) {
		String[] refusal = { "[rooms, guests, opened, license]", "@JsonProperty", "@JsonIgnore", "mix-in" };
		this.runner.run((context) -> {
			ClusterTemplate template = context.getBean(ClusterTemplate.class);
			List<Hotel> hotels = List.of(new Hotel());
			assertThatIllegalArgumentException().isThrownBy(() -> template.publish("opened", hotels))
				.withMessageContainingAll(refusal);
			assertThatIllegalArgumentException().isThrownBy(() -> template.query("locked", hotels, String.class))
				.withMessageContainingAll(refusal);
			assertThatIllegalArgumentException()
				.isThrownBy(() -> template.ask("self", "locked").payload(hotels).answerAsync(String.class))
				.withMessageContainingAll(refusal);
			assertThatExceptionOfType(QueryHandlerException.class)
				.isThrownBy(() -> ask(context, "hotel", null, Hotel.class))
				.withMessageContaining("its answer could not be encoded");
			Eventually.eventually(() -> assertThat(output).contains(refusal));
			assertThat(context.getBean(Rooms.class).calls).hasValue(0);
		});
	}

	@Test
	void finalFieldsThatCannotTakeTheirGettersValuesArriveWithAMixIn() {
		Hotel sent = new Hotel();
		PayloadCodec codec = new JacksonPayloadCodec((json) -> json.addMixIn(Hotel.class, HotelMixIn.class));
		assertThat(codec.decode(codec.encode(sent), Hotel.class)).usingRecursiveComparison().isEqualTo(sent);
	}

	private static <T> T ask(ApplicationContext context, String name, Object payload, Class<T> type) {
		return context.getBean(ClusterTemplate.class)
			.ask("self", name)
			.payload(payload)
			.timeout(Eventually.TIMEOUT)
			.answer(type);
	}

	private static Object decode(ApplicationContext context, String json, Class<?> type) {
		return context.getBean(PayloadConverter.class).decode(json.getBytes(StandardCharsets.UTF_8), type);
	}

	record OldRoom(String roomName, int seats) {
	}

	record Room(String roomName, boolean locked) {
	}

	record House(Map<String, List<Room>> floors) {
	}

	abstract static class Identified {

		private final UUID id = UUID.randomUUID();

		public UUID getId() {
			return this.id;
		}

	}

	public static class Booking extends Identified {

		private static final int VERSION = 1;

		private final String kind = "booking";

		private final List<String> guests = new ArrayList<>(List.of("host"));

		private final Room room;

		private final int nights;

		public Booking(Room room, int nights) {
			this.room = room;
			this.nights = nights;
		}

		public int getVersion() {
			return VERSION;
		}

		public String getKind() {
			return this.kind;
		}

		public List<String> getGuests() {
			return this.guests;
		}

		public Room getRoom() {
			return this.room;
		}

		public int getNights() {
			return this.nights;
		}

	}

	public static class Hotel extends Identified {

		private static final AtomicInteger HOTELS = new AtomicInteger();

		private final Map<String, Room> rooms = Map.of("lobby", new Room("lobby", true));

		private final List<String> guests = List.of("Ada");

		@JsonIgnore
		private final Comparator<String> order = Comparator.naturalOrder();

		private final Instant opened = Instant.ofEpochSecond(HOTELS.incrementAndGet());

		private final List<Amenity> amenities = List.of(new Safe(UUID.randomUUID()));

		@JsonIgnore
		private final Clock clock = Clock.systemUTC();

		private final ZoneId zone = ZoneId.of("UTC");

		private final List<UUID> keys = List.of(UUID.randomUUID());

		@JsonProperty
		private final UUID license = UUID.randomUUID();

		public Collection<Room> getRooms() {
			return this.rooms.values();
		}

		public int getGuests() {
			return this.guests.size();
		}

		public Comparator<String> getOrder() {
			return this.order;
		}

		public long getOpened() {
			return this.opened.toEpochMilli();
		}

		@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
		@JsonSubTypes(@JsonSubTypes.Type(Safe.class))
		public List<Amenity> getAmenities() {
			return this.amenities;
		}

		public Clock getClock() {
			return this.clock;
		}

		public ZoneId getZone() {
			return this.zone;
		}

		public Collection<UUID> getKeys() {
			return this.keys;
		}

		public String getLicense() {
			return this.license.toString();
		}

	}

	abstract static class HotelMixIn {

		@JsonProperty
		Map<String, Room> rooms;

		@JsonProperty
		List<String> guests;

		@JsonProperty
		Instant opened;

		@JsonIgnore
		abstract Collection<Room> getRooms();

		@JsonIgnore
		abstract int getGuests();

		@JsonIgnore
		abstract long getOpened();

		@JsonIgnore
		abstract String getLicense();

	}

	interface Amenity {

	}

	record Safe(UUID code) implements Amenity {
	}

	static class Rooms {

		final AtomicInteger calls = new AtomicInteger();

		@OnQuery("echo")
		Room echo(Room room) {
			return room;
		}

		@OnQuery("hotel")
		Hotel hotel() {
			return new Hotel();
		}

		@OnQuery("text")
		String text(String text) {
			return text;
		}

		@OnQuery("find")
		Optional<Room> find(Optional<String> name) {
			return name.map((found) -> new Room(found, false));
		}

		@OnQuery("name")
		Optional<String> name(Optional<Room> room) {
			return room.map(Room::roomName);
		}

		@OnQuery("locked")
		List<Room> locked(List<Room> rooms) {
			this.calls.incrementAndGet();
			return rooms.stream().filter(Room::locked).toList();
		}

	}

}
