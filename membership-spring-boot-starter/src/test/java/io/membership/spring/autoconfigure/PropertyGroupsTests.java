package io.membership.spring.autoconfigure;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Map;

import io.membership.spring.internal.properties.MembershipProperties;
import org.junit.jupiter.api.Test;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

class PropertyGroupsTests {

	@Test
	void aGroupWithoutPropertiesHasTheDefaultsThatSpringBootBinds() throws Exception {
		Class<?> type = MembershipProperties.class;
		Binder binder = new Binder(new MapConfigurationPropertySource());
		Object properties = binder.bindOrCreate("any", type);
		for (RecordComponent component : type.getRecordComponents()) {
			if (component.getType().isRecord()) {
				assertThat(component.getAccessor().invoke(properties)).as(component.getName())
					.isEqualTo(binder.bindOrCreate("any", component.getType()));
			}
		}
	}

	@Test
	void aGroupWithOnePropertyKeepsTheOtherDefaults() {
		MembershipProperties properties = new Binder(
				new MapConfigurationPropertySource(Map.of("membership.leave.timeout", "7s")))
			.bindOrCreate("membership", MembershipProperties.class);
		assertThat(properties.leave().timeout()).isEqualTo(Duration.ofSeconds(7));
		assertThat(properties.leave().onShutdown()).isTrue();
	}

}
