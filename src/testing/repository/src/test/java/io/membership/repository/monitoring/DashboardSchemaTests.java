package io.membership.repository.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.membership.testing.ProgramResult;
import io.membership.testing.PrometheusQuery;
import io.membership.testing.RequiresProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks the dashboards against the types of {@code @grafana/schema}. */
@RequiresProgram("npm")
class DashboardSchemaTests {

	@Test
	void everyDashboardMatchesGrafanasSchema() throws IOException {
		ProgramResult result = GrafanaChecks.types(PrometheusQuery.GRAFANA_FOLDER);
		assertThat(result.exitCode()).as(result::output).isZero();
	}

	@Test
	void mistakesAreReportedWithTheirFileAndPanel(@TempDir Path folder) throws IOException {
		Files.writeString(folder.resolve("a.json"), """
				{"panels": [{"type": "row", "title": "Row", "panels": [
				  {"type": "table", "title": "Removed option", "options": {"footer": {"show": false}}}]}]}""");
		Files.writeString(folder.resolve("b.json"), """
				{"panels": [
				  {"type": "stat", "title": "Valid", "options": {"colorMode": "none"}},
				  {"type": "stat", "title": "Wrong value", "options": {"colorMode": "rainbow"}},
				  {"type": "graph", "title": "Unknown type"},
				  {"type": "table", "title": "Wrong override",
				   "fieldConfig": {"overrides": [{"properties": [{"id": "decimals", "value": "two"}]}]}}]}""");
		ProgramResult result = GrafanaChecks.types(folder);
		assertThat(result.isSuccess()).isFalse();
		assertThat(result.output()).containsPattern("a.json, panel 'Removed option': .*footer")
			.containsPattern("b.json, panel 'Wrong value': .*rainbow")
			.contains("b.json, panel 'Unknown type'", "b.json, panel 'Wrong override'")
			.doesNotContain("'Valid'");
	}

}
