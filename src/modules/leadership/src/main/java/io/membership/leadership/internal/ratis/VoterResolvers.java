package io.membership.leadership.internal.ratis;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import io.membership.leadership.internal.consensus.AddressBook;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.jspecify.annotations.Nullable;

/**
 * Lets gRPC find voters by id. The log contains no addresses, so a voter may come back at
 * another one, as a pod does after each restart.
 */
final class VoterResolvers extends NameResolverProvider {

	private static final String SCHEME = "voter";

	private static final int GRPC_PROVIDER_PRIORITY = 5;

	private static final long POLL_MILLIS = 250;

	/** The address books of all engines in this process. IDs are unique. */
	private static final List<AddressBook> addressBooks = new CopyOnWriteArrayList<>();

	static {
		NameResolverRegistry.getDefaultRegistry().register(new VoterResolvers());
	}

	private VoterResolvers() {
	}

	static void addAddressBook(AddressBook book) {
		addressBooks.add(book);
	}

	static void removeAddressBook(AddressBook book) {
		addressBooks.remove(book);
	}

	static String targetUriOf(String voter) {
		return SCHEME + ":///" + URLEncoder.encode(voter, StandardCharsets.UTF_8).replace("+", "%20");
	}

	/** Encodes an ID as a valid host name, which gRPC sends with every call. */
	static String authorityOf(String voter) {
		return SCHEME + "-" + UUID.nameUUIDFromBytes(voter.getBytes(StandardCharsets.UTF_8));
	}

	private static @Nullable InetSocketAddress findAddress(String voter) {
		return addressBooks.stream().map((book) -> book.find(voter)).filter(Objects::nonNull).findFirst().orElse(null);
	}

	@Override
	protected boolean isAvailable() {
		return true;
	}

	@Override
	protected int priority() {
		return GRPC_PROVIDER_PRIORITY;
	}

	@Override
	public String getDefaultScheme() {
		return SCHEME;
	}

	@Override
	public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
		return SCHEME.equals(target.getScheme()) ? new Resolver(target.getPath().substring(1), args) : null;
	}

	/**
	 * Resolves one voter. gRPC asks again only after a connection has failed, so this
	 * also polls: otherwise a new leader's idle channel would dial the voter's previous
	 * address, and wait for longer than a lease.
	 */
	private static final class Resolver extends NameResolver {

		private final String voter;

		private @Nullable Listener2 listener;

		private final Args args;

		private @Nullable InetSocketAddress publishedAddress;

		private Resolver(String voter, Args args) {
			this.args = args;
			this.voter = voter;
		}

		/** For the {@link AddresseeCheck}. No certificate needs to contain this name. */
		@Override
		public String getServiceAuthority() {
			return authorityOf(this.voter);
		}

		@Override
		public void start(Listener2 value) {
			this.listener = value;
			refresh();
			pollAddress();
		}

		private void pollAddress() {
			if (this.listener == null) {
				return;
			}
			// a voter that gossip has lost sight of keeps its open connections
			InetSocketAddress address = findAddress(this.voter);
			if (address != null && !address.equals(this.publishedAddress)) {
				refresh();
			}
			this.args.getSynchronizationContext()
				.schedule(this::pollAddress, POLL_MILLIS, TimeUnit.MILLISECONDS,
						this.args.getScheduledExecutorService());
		}

		@Override
		public void refresh() {
			if (this.listener == null) {
				return;
			}
			InetSocketAddress address = findAddress(this.voter);
			this.publishedAddress = address;
			if (address == null) {
				this.listener
					.onError(Status.UNAVAILABLE.withDescription("No address is known for the voter " + this.voter));
				return;
			}
			this.listener.onResult(ResolutionResult.newBuilder()
				.setAddressesOrError(StatusOr.fromValue(List.of(new EquivalentAddressGroup(address))))
				.build());
		}

		@Override
		public void shutdown() {
			this.listener = null;
		}

	}

}
