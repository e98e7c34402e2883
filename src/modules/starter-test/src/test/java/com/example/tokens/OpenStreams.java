package com.example.tokens;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.membership.channel.ReplicatedMapEvent;

import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
class OpenStreams {

	private final Map<String, Runnable> closers = new ConcurrentHashMap<>();

	void opened(String tokenId, Runnable close) {
		this.closers.put(tokenId, close);
	}

	void closed(String tokenId) {
		this.closers.remove(tokenId);
	}

	@EventListener
	void onChange(ReplicatedMapEvent<RevokedTokens.Revocation> event) {
		Runnable close = (event.newValue() != null) ? this.closers.remove(event.key()) : null;
		if (close != null) {
			close.run();
		}
	}

}
