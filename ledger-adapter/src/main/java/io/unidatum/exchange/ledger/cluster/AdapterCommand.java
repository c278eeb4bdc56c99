package io.unidatum.exchange.ledger.cluster;

import io.unidatum.exchange.protocol.CommandEncoder;
import org.agrona.MutableDirectBuffer;

/** A cluster command that still needs its request id and deadline. See {@link AdapterCommands}. */
@FunctionalInterface
public interface AdapterCommand {
    /** Encodes the command with an encoder whose request id and deadline are already set. */
    void encode(CommandEncoder commands);

    /**
     * Encodes the command.
     *
     * @param buffer written at offset 0; it must be expandable or large enough.
     * @param validUntilNs cluster time after which it must not take effect, ns.
     * @return length in bytes, SBE header included.
     */
    default int encode(final MutableDirectBuffer buffer, final RequestId id, final long validUntilNs) {
        final CommandEncoder commands =
                new CommandEncoder(buffer, 0).requestId(id.high(), id.low()).validUntil(validUntilNs);
        encode(commands);
        return commands.length();
    }
}
