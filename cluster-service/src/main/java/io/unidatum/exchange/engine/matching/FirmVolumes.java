package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.events.FirmEvents;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.FirmVolume;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.Position;
import io.unidatum.exchange.protocol.TradingVolume;
import java.util.Arrays;
import java.util.List;

/** Accumulates each firm's trading volume and reviews its fee tier once a day. */
public final class FirmVolumes {
    private final ExchangeState state;
    private final FirmEvents events;

    public FirmVolumes(final ExchangeState state, final FirmEvents events) {
        this.state = state;
        this.events = events;
    }

    /** Returns a new list of the volumes scheduled for review, sorted by account. */
    public static List<FirmVolume> all(final ExchangeState state) {
        return Arrays.stream(state.deadlines.reviews.byId())
                .map(FirmVolume.class::cast)
                .toList();
    }

    /** Adds a trade to both firms' volumes and returns the amount added. Trades within one firm do not count. */
    long count(final EngineOrder maker, final EngineOrder taker, final long quantity, final long notional) {
        final long worth = maker.owner() == taker.owner() ? 0 : worth(maker.instrument, quantity, notional);
        if (worth != 0) {
            add(maker.account.master, worth);
            add(taker.account.master, worth);
        }
        return worth;
    }

    public void review(final FirmVolume volume, final long now) {
        final Account master = volume.master;
        final long today = TradingVolume.day(now);
        final long traded = volume.before(today);
        final int earned = state.fees.earnedBy(traded);
        if (earned != master.earnedTier) {
            master.earnedTier = earned;
            events.tierEarned(master, traded);
        }
        if (earned == FeeSchedule.NONE && volume.before(today + 1) == 0) {
            master.volume = null;
        } else {
            state.deadlines.reviews.set(volume, TradingVolume.nextReview(master.id, now));
        }
    }

    private void add(final Account master, final long worth) {
        if (master.volume == null) {
            master.volume = new FirmVolume(master);
            state.deadlines.reviews.set(master.volume, TradingVolume.nextReview(master.id, state.time));
        }
        master.volume.add(TradingVolume.day(state.time), worth);
    }

    /** Returns a trade's value in the volume asset, or 0 if there is no last price to convert its quote asset. */
    private long worth(final Instrument instrument, final long quantity, final long notional) {
        final int asset = state.fees.volumeAsset();
        if (instrument.quote.id == asset) {
            return notional;
        }
        if (instrument.base.id == asset) {
            return quantity;
        }
        final long price = state.instruments.lastPrice(instrument.quote.id, asset);
        if (price != 0) {
            return Position.multiplyDivide(notional, price, Decimal8.ONE);
        }
        final long inverse = state.instruments.lastPrice(asset, instrument.quote.id);
        return inverse == 0 ? 0 : Position.multiplyDivide(notional, Decimal8.ONE, inverse);
    }
}
