package io.membership.repository.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** A row of the incident drill: what happens, and what the operator must see. */
final class Situation {

	final Set<String> lastingAlerts = new TreeSet<>();

	final Set<String> temporaryAlerts = new TreeSet<>();

	final Set<String> possibleAlerts = new TreeSet<>();

	final List<PanelValue> panels = new ArrayList<>();

	final List<LogLine> logLines = new ArrayList<>();

	final List<String> wrongCauses = new ArrayList<>();

	final String name;

	final int size;

	Consumer<Deployment> setup = (deployment) -> {
	};

	Consumer<Deployment> cause = this.setup;

	Consumer<Deployment> recovery = this.setup;

	Situation(String name, int size) {
		this.name = name;
		this.size = size;
	}

	Situation given(Consumer<Deployment> setup) {
		this.setup = setup;
		return this;
	}

	Situation when(Consumer<Deployment> cause) {
		this.cause = cause;
		return this;
	}

	/** Expects alerts that fire without interruption until the recovery. */
	Situation raises(String... alerts) {
		this.lastingAlerts.addAll(List.of(alerts));
		return this;
	}

	Situation raisesTemporarily(String... alerts) {
		this.temporaryAlerts.addAll(List.of(alerts));
		return this;
	}

	/** Allows alerts that are true, but depend on when the samples are taken. */
	Situation mayRaise(String... alerts) {
		this.possibleAlerts.addAll(List.of(alerts));
		return this;
	}

	Situation shows(String panel, double value) {
		this.panels.add(new PanelValue(panel, "", value, value));
		return this;
	}

	Situation showsAtLeast(String panel, String label, double value) {
		this.panels.add(new PanelValue(panel, label, value, Double.MAX_VALUE));
		return this;
	}

	Situation logs(int member, String text) {
		this.logLines.add(new LogLine(member, text));
		return this;
	}

	Situation neverLogs(String... texts) {
		this.wrongCauses.addAll(List.of(texts));
		return this;
	}

	/** Sets what the operator does, which must be what the alert advises. */
	Situation recoversBy(Consumer<Deployment> recovery) {
		this.recovery = recovery;
		return this;
	}

	@Override
	public String toString() {
		return this.name;
	}

	/** The range for the sum of a panel's series that have a label value. */
	record PanelValue(String title, String label, double min, double max) {
	}

	record LogLine(int member, String text) {
	}

}
