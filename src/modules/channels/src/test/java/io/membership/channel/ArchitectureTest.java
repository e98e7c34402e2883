package io.membership.channel;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.membership.channel.internal.map.DefaultReplicatedMaps;
import io.membership.channel.internal.state.DefaultChannels;
import io.membership.testing.Determinism;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("checks")
class ArchitectureTest {

	@Test
	void topicsAndChannelsAreDeterministic() throws ClassNotFoundException {
		Determinism.check(
				new ClassFileImporter().withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
					.withImportOption(
							(location) -> !location.contains("autoconfigure") && !location.contains("internal/metrics"))
					.importPackages("io.membership.channel"),
				// Application threads open channels while the member starts
				DefaultChannels.class,
				// Application threads write to maps
				DefaultReplicatedMaps.class, Class.forName("io.membership.channel.internal.map.MapTable"),
				Class.forName("io.membership.channel.internal.map.MapMemory"),
				Class.forName("io.membership.channel.internal.map.MapOutbox"));
	}

}
