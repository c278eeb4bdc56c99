package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.protocol.CommandEncoder;
import org.agrona.MutableDirectBuffer;

/** A cluster command that has not yet been given a request id and an expiry time. */
@FunctionalInterface
public interface AdminRequest {
    /** Encodes the command. The encoder already has the request id and expiry time. */
    void encode(CommandEncoder commands);

    /**
     * Encodes the command at the start of the buffer and returns its length. The expiry is a cluster time in
     * nanoseconds.
     */
    default int encode(
            final MutableDirectBuffer buffer,
            final long requestIdHigh,
            final long requestIdLow,
            final long validUntil) {
        final CommandEncoder commands = new CommandEncoder(buffer, 0)
                .requestId(requestIdHigh, requestIdLow)
                .validUntil(validUntil);
        encode(commands);
        return commands.length();
    }
}
