package io.membership.bus.autoconfigure;

import java.util.ArrayList;
import java.util.List;

import io.membership.bus.ClusterRefreshEvent;
import io.membership.bus.cache.ClusterCaches;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;

/** The packages whose events other members may send. */
final class RemoteEventPackages {

	private RemoteEventPackages() {
	}

	/**
	 * Returns the packages of an application, and the types of this starter.
	 * @param configured the configured packages; if there are none, those of the
	 * application count
	 * @param beans the application
	 * @return names of packages and of types
	 */
	static List<String> of(List<String> configured, BeanFactory beans) {
		List<String> packages = new ArrayList<>(configured);
		if (packages.isEmpty() && AutoConfigurationPackages.has(beans)) {
			packages.addAll(AutoConfigurationPackages.get(beans));
		}
		packages.add(ClusterRefreshEvent.class.getName());
		packages.add(ClusterCaches.class.getPackageName());
		return packages;
	}

}
