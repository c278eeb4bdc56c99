package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.Position;

/** An account's position in an instrument. Mutable; read it only on the view's thread. */
public final class PositionView {
    private final int instrumentId;
    private final Position position = new Position();

    PositionView(final int instrumentId) {
        this.instrumentId = instrumentId;
    }

    public int instrumentId() {
        return instrumentId;
    }

    /** The quantity, cost and realised profit. The caller must not modify them. */
    public Position position() {
        return position;
    }
}
