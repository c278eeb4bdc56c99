package io.unidatum.exchange.cli.operator.drill;

import java.time.Instant;

/**
 * An order that the drill has sent.
 *
 * @param orderId the id in its acknowledgement; 0 if there was none, so that it was placed once or never.
 */
record Probe(String clientOrderId, Instant sent, long orderId) {
    boolean isAcknowledged() {
        return orderId != 0;
    }
}
