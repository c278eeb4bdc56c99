package io.unidatum.exchange.node.service;

import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.AdminRequestType;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.security.AuthorisationService;
import java.util.function.BooleanSupplier;

/**
 * Authorises admin requests to the consensus module. An operator may request a snapshot if there is disk space for it;
 * all other requests are denied. Thread safe.
 */
public final class OperatorAuthorisation implements AuthorisationService {
    private final OperatorKeys operators;
    private final BooleanSupplier hasSnapshotRoom;

    public OperatorAuthorisation(final OperatorKeys operators, final BooleanSupplier hasSnapshotRoom) {
        this.operators = operators;
        this.hasSnapshotRoom = hasSnapshotRoom;
    }

    @Override
    public boolean isAuthorised(
            final int protocolId, final int actionId, final Object type, final byte[] encodedPrincipal) {
        if (protocolId != MessageHeaderDecoder.SCHEMA_ID) {
            return false;
        }
        return actionId == AdminRequestDecoder.TEMPLATE_ID
                && type == AdminRequestType.SNAPSHOT
                && hasSnapshotRoom.getAsBoolean()
                && operators.contains(encodedPrincipal);
    }
}
