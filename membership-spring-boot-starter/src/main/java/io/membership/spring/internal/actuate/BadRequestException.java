package io.membership.spring.internal.actuate;

import java.util.Collection;
import java.util.List;

import io.membership.spring.internal.spi.ErrorDescriptor;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;

/** Thrown for an invalid request; names the valid values. */
public final class BadRequestException extends InvalidEndpointRequestException {

	private final List<String> validValues;

	public BadRequestException(String reason, Collection<String> known) {
		super(reason, reason);
		this.validValues = List.copyOf(known);
	}

	public ErrorDescriptor toErrorDescriptor() {
		return new ErrorDescriptor(String.valueOf(getReason()), this.validValues);
	}

}
