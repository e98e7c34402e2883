package io.membership.workload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMaps;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * The part of {@link ShopApplication} that writes to a replicated map. It lists each
 * flushed key in a shared file, and each new instance must receive all listed keys.
 */
class Ledger {

	private final ReplicatedMap<String> entries;

	private final Path flushedKeys;

	Ledger(ReplicatedMaps maps, @Value("${shop.database}") String database) throws IOException {
		this.entries = maps.create("ledger", String.class);
		this.flushedKeys = Files.write(Path.of(database, "ledger"), List.of(), StandardOpenOption.CREATE,
				StandardOpenOption.APPEND);
	}

	@Scheduled(fixedDelay = 200)
	void write() throws IOException {
		String key = UUID.randomUUID().toString();
		this.entries.put(key, "paid");
		this.entries.flush().join();
		Files.write(this.flushedKeys, List.of(key), StandardOpenOption.APPEND);
	}

	@Scheduled(initialDelay = 0)
	void audit() throws IOException, InterruptedException {
		List<String> keys = Files.readAllLines(this.flushedKeys);
		Instant deadline = Instant.now().plus(ShopApplication.TIMEOUT);
		while (!this.entries.asMap().keySet().containsAll(keys)) {
			if (Instant.now().isAfter(deadline)) {
				ShopApplication.print("PROBLEM the map lacks a flushed write");
				return;
			}
			Thread.sleep(20);
		}
		ShopApplication.print("AUDITED", String.valueOf(keys.size()));
	}

}
