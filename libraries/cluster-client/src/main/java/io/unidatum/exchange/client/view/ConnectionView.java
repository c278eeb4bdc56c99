package io.unidatum.exchange.client.view;

import io.unidatum.exchange.sbe.common.ConnectionState;

/**
 * A logical connection, whose orders are cancelled when it ends.
 *
 * @param deadline the cluster time in ns at which the orders are cancelled; 0 unless the connection is lost.
 * @param sequence the global sequence of its last change, or of the state image that it was loaded from.
 */
public record ConnectionView(
        long account,
        long connectionId,
        long sessionId,
        long gracePeriodNs,
        long deadline,
        ConnectionState state,
        long sequence) {}
