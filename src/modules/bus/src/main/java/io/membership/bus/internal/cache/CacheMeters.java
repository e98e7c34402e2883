package io.membership.bus.internal.cache;

import java.util.List;

import io.membership.spring.internal.spi.MeterDefinition;
import io.membership.spring.internal.spi.MeterRegistrar;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.aop.framework.AopInfrastructureBean;

/** Binds the meters of cluster-wide cache eviction. */
public final class CacheMeters implements MeterBinder, AopInfrastructureBean {

	private static final MeterDefinition CLEARS = MeterDefinition
		.counter("membership.cache.clears", null,
				"Times that this member cleared its listed caches because it may have missed an eviction, "
						+ "or sent or received an eviction that clears a cache because its key is not supported.")
		.withTag("reason", ClearReason.class);

	/** The meters that this class binds. */
	public static final List<MeterDefinition> DEFINITIONS = List.of(CLEARS);

	private final DefaultClusterCaches caches;

	private final Tags commonTags;

	public CacheMeters(DefaultClusterCaches caches, Tags commonTags) {
		this.caches = caches;
		this.commonTags = commonTags;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		MeterRegistrar registrar = new MeterRegistrar(registry, this.commonTags);
		for (ClearReason reason : ClearReason.values()) {
			registrar.counter(CLEARS, MeterRegistrar.tag("reason", reason), this.caches,
					(counted) -> counted.clearCount(reason));
		}
	}

}
