package io.membership.spring.internal.diagnostics;

/**
 * Thrown when a bean is a delegate of a kind that Serf's protocol implements itself.
 */
public final class OccupiedDelegateException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String beanName;

	private final Class<?> delegateType;

	public OccupiedDelegateException(String beanName, Class<?> delegateType) {
		super("The bean '" + beanName + "' is a " + delegateType.getSimpleName()
				+ ", which Serf's protocol implements itself.");
		this.beanName = beanName;
		this.delegateType = delegateType;
	}

	String beanName() {
		return this.beanName;
	}

	Class<?> delegateType() {
		return this.delegateType;
	}

}
