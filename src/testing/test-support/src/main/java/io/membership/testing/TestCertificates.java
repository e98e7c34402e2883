package io.membership.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Certificates for tests of TLS, valid until 2120. Those of the authority {@code ca} are
 * {@code member} and {@code renewed}, which name 127.0.0.1, ::1, {@code localhost} and
 * {@code member.test}, and {@code elsewhere}, which names 192.0.2.1 and
 * {@code elsewhere.test}. The authority {@code other-ca} has signed {@code stranger}.
 */
public enum TestCertificates {

	/** The certificate of an ordinary member. */
	MEMBER("member"),
	/** Another certificate of the same authority, for the same names. */
	RENEWED("renewed"),
	/** A certificate of the same authority for the names of another host. */
	OTHER_HOST("elsewhere"),
	/** A certificate of another authority. */
	OTHER_AUTHORITY("stranger");

	private final String name;

	TestCertificates(String name) {
		this.name = name;
	}

	/**
	 * Writes the certificate, its key and the certificate of the authority {@code ca} to
	 * a directory, as {@code cert.pem}, {@code key.pem} and {@code ca.pem}.
	 * @param directory the directory, which is created if it does not exist
	 */
	public Path writeTo(Path directory) {
		try {
			Files.createDirectories(directory);
			copyPem(this.name, directory.resolve("cert.pem"));
			copyPem(this.name + "-key", directory.resolve("key.pem"));
			copyPem("ca", directory.resolve("ca.pem"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return directory;
	}

	/**
	 * Opens the certificate.
	 * @return the PEM file
	 */
	public InputStream certificate() {
		return openPem(this.name);
	}

	/**
	 * Opens the private key of the certificate.
	 * @return the PEM file
	 */
	public InputStream key() {
		return openPem(this.name + "-key");
	}

	/**
	 * Opens the certificate of the authority {@code ca}.
	 * @return the PEM file
	 */
	public static InputStream authority() {
		return openPem("ca");
	}

	/**
	 * Opens the certificate of the authority {@code other-ca}.
	 * @return the PEM file
	 */
	public static InputStream otherAuthority() {
		return openPem("other-ca");
	}

	private static void copyPem(String name, Path file) throws IOException {
		try (InputStream pem = openPem(name)) {
			Files.write(file, pem.readAllBytes());
		}
	}

	private static InputStream openPem(String name) {
		return Objects.requireNonNull(TestCertificates.class.getResourceAsStream("tls/" + name + ".pem"), name);
	}

}
