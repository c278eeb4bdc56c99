package io.unidatum.exchange.engine.command;

import io.unidatum.exchange.engine.base.Bytes32;
import org.agrona.DirectBuffer;

/**
 * Verifies a command's signature. The result for the same bytes must be identical on every node and in every replay.
 */
@FunctionalInterface
public interface SenderCheck {
    /** Disables signature checks, for tests and tools that use dummy keys. */
    SenderCheck NONE = (sender, buffer, offset, length) -> true;

    /**
     * Verifies the signature that follows a command.
     *
     * @param length the length of the command in bytes, excluding the signature.
     * @return true if the sender signed exactly this command.
     */
    boolean isGenuine(Bytes32 sender, DirectBuffer buffer, int offset, int length);
}
