package com.example.orders;

import java.util.concurrent.atomic.AtomicInteger;

import io.membership.jobs.OnOwner;

import org.springframework.scheduling.annotation.Scheduled;

/** A job like that of the guide. Its schedule is never due during a test. */
class Reports {

	private final AtomicInteger written = new AtomicInteger();

	@OnOwner("nightly-report")
	@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
	void write() {
		this.written.incrementAndGet();
	}

	int written() {
		return this.written.get();
	}

}
