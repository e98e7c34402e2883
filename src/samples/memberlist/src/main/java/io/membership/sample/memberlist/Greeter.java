package io.membership.sample.memberlist;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

import io.membership.Addresses;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlist;
import io.membership.gossip.UserDelegate;

/** Greets the other members and prints their greetings. Thread-safe. */
final class Greeter implements UserDelegate {

	private final PrintStream out;

	Greeter(PrintStream out) {
		this.out = out;
	}

	/** Prints the present members, and sends each other one a greeting by TCP. */
	void greetAll(Memberlist memberlist) {
		List<Member> members = memberlist.gossipMembers().stream().sorted(Comparator.comparing(Member::name)).toList();
		this.out.println(members.size() + " members: "
				+ members.stream()
					.map((member) -> replaceControlCharacters(member.name()) + " " + Addresses.format(member.address()))
					.collect(Collectors.joining(", ")));
		String self = memberlist.config().name();
		byte[] greeting = ("hello from " + self).getBytes(StandardCharsets.UTF_8);
		for (Member member : members) {
			if (!member.name().equals(self)) {
				memberlist.sendReliable(member, greeting).exceptionally((failure) -> {
					this.out
						.println(replaceControlCharacters(member.name()) + " was not reached: " + failure.getMessage());
					return null;
				});
			}
		}
	}

	/** Prints a message, which is untrusted text. */
	@Override
	public void message(byte[] message) {
		this.out.println("received: " + replaceControlCharacters(new String(message, StandardCharsets.UTF_8)));
	}

	/** Replaces control characters, with which another member could forge output. */
	private static String replaceControlCharacters(String text) {
		return text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
	}

}
