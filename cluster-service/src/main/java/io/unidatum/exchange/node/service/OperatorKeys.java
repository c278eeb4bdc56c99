package io.unidatum.exchange.node.service;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import java.util.HashSet;
import java.util.Set;

/**
 * A copy of the operator keys in the replicated state. The service updates it, and the consensus module reads it to
 * authorise snapshot requests. Thread safe for a single writer.
 */
public final class OperatorKeys {
    private volatile Set<PrincipalKey> keys = Set.of();

    /** Reloads the keys from the state machine. Called at start-up and after every change of roles. */
    void update(final ExchangeStateMachine machine) {
        final Set<PrincipalKey> found = new HashSet<>();
        machine.forEachOperator(found::add);
        keys = found;
    }

    /** Whether a principal is an operator's key. */
    boolean contains(final byte[] encodedPrincipal) {
        return keys.contains(PrincipalKey.fromBytes(encodedPrincipal));
    }
}
