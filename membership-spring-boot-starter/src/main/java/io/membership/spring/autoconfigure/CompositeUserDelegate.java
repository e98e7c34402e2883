package io.membership.spring.autoconfigure;

import java.lang.reflect.Method;
import java.util.List;

import io.membership.gossip.UserDelegate;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ClassUtils;

/**
 * Combines several user delegates into one. Each receives every message and the states of
 * other members; the local state can come from only one of them, because the wire format
 * has room for one and only the application can combine two.
 */
sealed class CompositeUserDelegate implements UserDelegate {

	private static final byte[] NO_STATE = new byte[0];

	final List<UserDelegate> delegates;

	private final List<UserDelegate> localStateProviders;

	private CompositeUserDelegate(List<UserDelegate> delegates) {
		this.delegates = delegates;
		this.localStateProviders = delegates.stream().filter(CompositeUserDelegate::overridesLocalState).toList();
		if (this.localStateProviders.size() > 1) {
			throw new IllegalStateException(
					"Only one UserDelegate bean may provide local state, but these do: "
							+ this.localStateProviders.stream()
								.map((delegate) -> AopUtils.getTargetClass(delegate).getName())
								.toList()
							+ ". Implement localState in one of them, and let it carry the state of the others.");
		}
	}

	/**
	 * Returns a composite that overrides {@code mergeRemoteState} only if a delegate
	 * does, because that makes startup wait for the cluster's state.
	 */
	static UserDelegate of(List<UserDelegate> delegates) {
		return delegates.stream().anyMatch(CompositeUserDelegate::mayMergeState) ? new Merging(delegates)
				: new CompositeUserDelegate(delegates);
	}

	@Override
	public void message(byte[] message) {
		CompositeDelegates.notifyEach(this.delegates, (delegate) -> delegate.message(message.clone()));
	}

	@Override
	public byte[] localState(boolean join) {
		return this.localStateProviders.isEmpty() ? NO_STATE : this.localStateProviders.get(0).localState(join);
	}

	private static boolean overridesLocalState(UserDelegate delegate) {
		return overrides(delegate, "localState", boolean.class);
	}

	/** A scoped proxy may know only the interface of its target. */
	private static boolean mayMergeState(UserDelegate delegate) {
		return AopProxyUtils.ultimateTargetClass(delegate).isInterface()
				|| overrides(delegate, "mergeRemoteState", byte[].class, boolean.class);
	}

	private static boolean overrides(UserDelegate delegate, String name, Class<?>... parameters) {
		Method method = ClassUtils.getMethodIfAvailable(AopProxyUtils.ultimateTargetClass(delegate), name, parameters);
		return method == null || method.getDeclaringClass() != UserDelegate.class;
	}

	private static final class Merging extends CompositeUserDelegate {

		Merging(List<UserDelegate> delegates) {
			super(delegates);
		}

		@Override
		public void mergeRemoteState(byte[] state, boolean join) {
			CompositeDelegates.notifyEach(this.delegates, (delegate) -> delegate.mergeRemoteState(state.clone(), join));
		}

	}

}
