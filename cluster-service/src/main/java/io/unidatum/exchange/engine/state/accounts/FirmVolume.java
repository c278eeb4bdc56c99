package io.unidatum.exchange.engine.state.accounts;

import io.unidatum.exchange.engine.base.Timed;
import io.unidatum.exchange.protocol.TradingVolume;

/** A firm's trading volume, scheduled for its next daily fee tier review. */
public final class FirmVolume extends TradingVolume implements Timed {
    public final int master;

    private final long masterId;
    private int heapIndex = NOT_TIMED;

    public FirmVolume(final int master, final long masterId) {
        this.masterId = masterId;
        this.master = master;
    }

    @Override
    public int owner() {
        return master;
    }

    @Override
    public long timedId() {
        return masterId;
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
