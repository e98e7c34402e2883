package io.membership.spring.internal.spi;

import java.util.List;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The response to a request that is invalid or has failed.
 *
 * @param error the reason
 * @param known the valid values
 */
public record ErrorDescriptor(String error, List<String> known) implements OperationResponseBody {

}
