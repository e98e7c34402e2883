package io.membership.console.internal.web;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.membership.testing.Browser;
import io.membership.testing.BrowserTab;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a browser for the tests of a subclass. Each class gets a new profile, because all
 * ports of a host share their cookies.
 */
abstract class BrowserTestSupport {

	static Browser browser;

	@BeforeAll
	static void startTheBrowser(@TempDir Path folder) {
		browser = new Browser(folder);
		browser.start();
	}

	@AfterAll
	static void closeTheBrowser() {
		browser.close();
	}

	/** Waits until the first element that matches contains each text, visible or not. */
	static void awaitText(BrowserTab page, String selector, String... texts) {
		for (String text : texts) {
			page.await("document.querySelector('" + selector + "')?.textContent.includes('" + text + "')");
		}
	}

	/** Writes a picture of the window to {@code target/console}. */
	static void screenshot(BrowserTab page, String name) {
		try {
			page.screenshot(Files.createDirectories(Path.of("target", "console")).resolve(name));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
