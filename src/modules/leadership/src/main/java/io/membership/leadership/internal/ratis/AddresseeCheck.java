package io.membership.leadership.internal.ratis;

import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Rejects every gRPC call that is intended for another voter. Ratis checks only the group
 * of a request, so a voter at the previous address of another would count twice.
 *
 * @param authority the {@link VoterResolvers#authorityOf authority} of this voter
 */
record AddresseeCheck(String authority) implements ServerInterceptor {

	@Override
	public <Q, R> ServerCall.Listener<Q> interceptCall(ServerCall<Q, R> call, Metadata headers,
			ServerCallHandler<Q, R> next) {
		if (this.authority.equals(call.getAuthority())) {
			return next.startCall(call, headers);
		}
		call.close(Status.UNAVAILABLE.withDescription("This address belongs to another voter"), new Metadata());
		return new ServerCall.Listener<>() {
		};
	}

}
