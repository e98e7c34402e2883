package io.membership.channel.internal.actuate;

import java.util.List;
import java.util.Map;

import io.membership.channel.internal.ChannelStatus;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.map.DefaultReplicatedMaps;
import io.membership.channel.internal.map.MapStatus;
import io.membership.spring.actuate.ClusterEndpointContributor;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** Adds the sections {@code channels} and {@code maps}, unless they are empty. */
@RegisterReflectionForBinding({ ChannelStatus.class, MapStatus.class })
public final class ChannelsEndpointContributor implements ClusterEndpointContributor, AopInfrastructureBean {

	private final InternalChannels channels;

	private final DefaultReplicatedMaps maps;

	public ChannelsEndpointContributor(InternalChannels channels, DefaultReplicatedMaps maps) {
		this.channels = channels;
		this.maps = maps;
	}

	@Override
	public void contribute(Map<String, Object> sections) {
		addUnlessEmpty(sections, "channels", this.channels.statuses());
		addUnlessEmpty(sections, "maps", this.maps.statuses());
	}

	private static void addUnlessEmpty(Map<String, Object> sections, String name, List<?> statuses) {
		if (!statuses.isEmpty()) {
			sections.put(name, statuses);
		}
	}

}
