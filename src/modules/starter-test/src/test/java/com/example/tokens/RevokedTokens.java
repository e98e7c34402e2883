package com.example.tokens;

import java.time.Duration;

import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMaps;

import org.springframework.stereotype.Service;

@Service
class RevokedTokens {

	record Revocation(String user) {
	}

	private final ReplicatedMap<Revocation> revoked;

	RevokedTokens(ReplicatedMaps maps) {
		this.revoked = maps.create("revoked-tokens", Revocation.class);
	}

	void revoke(String tokenId, String user, Duration remainingLifetime) {
		this.revoked.put(tokenId, new Revocation(user), remainingLifetime);
	}

	boolean isRevoked(String tokenId) {
		return this.revoked.get(tokenId) != null;
	}

}
