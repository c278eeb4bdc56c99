package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.protocol.TradingVolume;

/** A firm's trading volume, scheduled for its next daily fee tier review. */
public final class FirmVolume extends TradingVolume implements Timed {
    public final Account master;

    private int heapIndex = NOT_TIMED;

    public FirmVolume(final Account master) {
        this.master = master;
    }

    @Override
    public long timedId() {
        return master.id;
    }

    @Override
    public int heapIndex() {
        return heapIndex;
    }

    @Override
    public void heapIndex(final int index) {
        heapIndex = index;
    }
}
