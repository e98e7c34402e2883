package io.membership.bus.internal.cache;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.cache.interceptor.SimpleKey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class CacheKeysTests {

	private final CacheKeys sender = new CacheKeys();

	private final CacheKeys receiver = new CacheKeys();

	static Stream<Object> supported() {
		return Stream.of("", "null", 1, 1L, (short) 1, (byte) 1, 'c', true, -0.0, Float.NaN, new UUID(1, 2),
				new BigDecimal("1.50"), new BigDecimal("1E+3"), BigInteger.TEN, URI.create("a:b"), Locale.CANADA,
				Currency.getInstance("EUR"), Instant.MAX, LocalDate.MIN, LocalTime.NOON, LocalDateTime.MAX,
				OffsetTime.MIN, OffsetDateTime.MAX, ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Berlin]"),
				Duration.ofNanos(-1), Period.ofDays(3), Year.of(5), YearMonth.of(2026, 1), MonthDay.of(2, 29),
				ZoneId.of("UTC"), ZoneOffset.UTC, DayOfWeek.MONDAY, Size.SMALL, Size.LARGE, SimpleKey.EMPTY,
				Arrays.asList("tea", null, 1), List.of(), Arrays.asList(1L, null), Set.of(1, 2),
				Map.of("a", Size.SMALL), Optional.empty(), Optional.of(1), new Product(1, null),
				Arrays.asList(new Product(2, List.of(new Product(3, Size.LARGE))), Arrays.asList(LocalDate.EPOCH, 1)));
	}

	@ParameterizedTest
	@MethodSource("supported")
	void aKeyIsDecodedToAnEqualKey(Object key) {
		this.receiver.registerTypesOf(key);
		assertThat(this.receiver.decode(this.sender.encode(key))).isEqualTo(key).hasSameHashCodeAs(key);
	}

	static Stream<Object> unsupported() {
		List<Object> cycle = new ArrayList<>();
		cycle.add(cycle);
		return Stream.of(new Object(), Arrays.asList(1, new StringBuilder()), new Product(1, new int[0]),
				"x".repeat(700_000), Collections.nCopies(700_000, 1), new BigDecimal("1E+999999999"),
				new Product(1, cycle), new Incremented(1));
	}

	@Test
	void aKeyThatCannotBeCopiedIsRejected() {
		unsupported().forEach((key) -> {
			this.sender.registerTypesOf(key);
			assertThatIllegalArgumentException().isThrownBy(() -> this.sender.encode(key));
		});
	}

	@Test
	@Verifies("caches-no-class-loading")
	void aTypeThatThisMemberHasNotUsedIsNeverCreated() {
		for (Object key : List.of(new Product(1, "tea"), Size.SMALL)) {
			List<String> encoded = this.sender.encode(key);
			assertThatIllegalArgumentException().isThrownBy(() -> this.receiver.decode(encoded))
				.withMessageContaining("has not used the type");
		}
	}

	@Test
	void malformedKeysAreRejected() {
		this.receiver.registerTypesOf(new Product(1, Size.SMALL));
		String product = this.sender.encode(new Product(1, null)).get(0);
		List<List<String>> malformed = List.of(List.of(), List.of("null"), List.of("Long"), List.of("Long", "x"),
				List.of("Long", "1", "Long"), Arrays.asList("String", null), List.of("List", "2147483647"),
				List.of("Map", "1", "null"), List.of("java.lang.ProcessBuilder", "0"),
				List.of(product, "2", "null", "null"), List.of(product, "3", "Integer", "1", "null", "null"),
				List.of("enum " + Size.class.getName(), "HUGE"), List.of("BigInteger", "9".repeat(700_000)),
				Collections.nCopies(5_000, List.of("List", "1")).stream().flatMap(List::stream).toList());
		assertThat(malformed)
			.allSatisfy((key) -> assertThatIllegalArgumentException().isThrownBy(() -> this.receiver.decode(key)));
	}

	@Test
	void theEncodingIsStable() {
		assertThat(this.sender.encode(Arrays.asList(new Product(1, Size.LARGE), null))).containsExactly("List", "2",
				Product.class.getName() + "(int id,Object detail)", "2", "Integer", "1", "enum " + Size.class.getName(),
				"LARGE", "null");
		assertThat(this.receiver.decode(List.of("SimpleKey", "2", "String", "tea", "null")))
			.isEqualTo(new SimpleKey("tea", null));
	}

	private record Product(int id, Object detail) {
	}

	private record Incremented(int value) {

		Incremented {
			value++;
		}

	}

	private enum Size {

		SMALL, LARGE {

			@Override
			public String toString() {
				return "L";
			}

		}

	}

}
