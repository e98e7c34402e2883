package com.example.flags;

import io.membership.channel.ReplicatedMap;
import io.membership.channel.ReplicatedMaps;

import org.springframework.stereotype.Service;

@Service
class FeatureFlags {

	record Flag(boolean enabled, String changedBy) {
	}

	private final ReplicatedMap<Flag> flags;

	FeatureFlags(ReplicatedMaps maps) {
		this.flags = maps.create("flags", Flag.class);
	}

	boolean isEnabled(String name) {
		Flag flag = this.flags.get(name);
		return flag != null && flag.enabled();
	}

	void set(String name, Flag flag) {
		this.flags.put(name, flag);
	}

}
