package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.sbe.common.Side;
import java.nio.ByteBuffer;

/** The orders of a seller and a buyer who share an HTTP connection. */
final class RestPair {
    private static final String QUANTITY = "0.1";

    private final RestOrder sell;
    private final RestOrder buy;
    private final Sides sides;
    private volatile Side side;

    RestPair(final ApiKey seller, final ApiKey buyer, final Sides sides, final OrderKind kind) {
        this.sides = sides;
        sell = new RestOrder(seller, kind, "sell", QUANTITY);
        buy = new RestOrder(buyer, kind, "buy", QUANTITY);
    }

    ByteBuffer nextRequest() {
        side = sides.next(1);
        return (side == Side.BUY ? buy : sell).nextRequest();
    }

    void onResponse(final ByteBuffer response) {
        if (!HttpLine.isAccepted(response)) {
            sides.undo(side);
        }
    }
}
