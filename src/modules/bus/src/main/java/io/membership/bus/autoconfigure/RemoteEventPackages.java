package io.membership.bus.autoconfigure;

import java.util.ArrayList;
import java.util.List;

import io.membership.bus.ClusterRefreshEvent;
import io.membership.bus.internal.cache.DefaultClusterCaches;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;

/** Determines the packages whose event types other members may send. */
final class RemoteEventPackages {

	private RemoteEventPackages() {
	}

	/**
	 * Returns the application's packages and this module's event types.
	 * @param configured the configured packages, or empty to use the auto-configuration
	 * packages
	 * @param beans the application's bean factory
	 * @return package and type names
	 */
	static List<String> of(List<String> configured, BeanFactory beans) {
		List<String> packages = new ArrayList<>(configured);
		if (packages.isEmpty() && AutoConfigurationPackages.has(beans)) {
			packages.addAll(AutoConfigurationPackages.get(beans));
		}
		packages.add(ClusterRefreshEvent.class.getName());
		packages.add(DefaultClusterCaches.class.getPackageName());
		return packages;
	}

}
