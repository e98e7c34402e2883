package io.membership.bus.internal.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An import with a transaction for each row. Spring sorts the caller's synchronizations
 * at every suspension and savepoint, so the import takes linear time only if their number
 * does not grow.
 */
class ImportTests {

	private final Shops shops = new Shops(1, 1);

	private final Shops.Shop shop = this.shops.start(this.shops.world.members().get(0));

	private final DataSourceTransactionManager transactions = new DataSourceTransactionManager(this.shops.database);

	@AfterEach
	void close() {
		this.shops.close();
	}

	@ParameterizedTest
	@CsvSource({ "REQUIRED,REQUIRES_NEW,EVICTION", "REQUIRED,REQUIRES_NEW,PUT", "REQUIRED,REQUIRES_NEW,MISS",
			"REQUIRED,NESTED,EVICTION", "REQUIRED,NESTED,PUT", "REQUIRED,NESTED,MISS", "SUPPORTS,REQUIRED,EVICTION" })
	void laterRowsRegisterNoSynchronizations(Propagation caller, Propagation row, Operation operation) {
		IntConsumer useCache = switch (operation) {
			case EVICTION -> this.shop::raise;
			case PUT -> (item) -> this.shop.cache().put(Prices.key(item), 1);
			case MISS -> this.shop::price;
		};
		List<Integer> counts = new ArrayList<>();
		run(caller, () -> {
			for (int item = 0; item < Prices.ITEMS; item++) {
				// by default, the caching advice runs outside the row's transaction
				run(row, Shops.NOTHING);
				useCache.accept(item);
				counts.add(TransactionSynchronizationManager.getSynchronizations().size());
			}
		});
		assertThat(counts).as("synchronizations after each row").containsOnly(counts.get(0));
	}

	private void run(Propagation propagation, Runnable work) {
		TransactionTemplate template = new TransactionTemplate(this.transactions);
		template.setPropagationBehavior(propagation.value());
		template.executeWithoutResult((status) -> work.run());
	}

	enum Operation {

		EVICTION, PUT, MISS

	}

}
