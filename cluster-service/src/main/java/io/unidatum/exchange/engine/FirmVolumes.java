package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.Position;
import io.unidatum.exchange.protocol.TradingVolume;
import java.util.Arrays;
import java.util.List;

/** Counts what firms trade, and gives each the fee tier that it has earned, once a day. */
final class FirmVolumes {
    private final ExchangeState state;
    private final FirmEvents events;

    FirmVolumes(final ExchangeState state, final FirmEvents events) {
        this.state = state;
        this.events = events;
    }

    /** All that wait for a review, by ascending account, in a new list. */
    static List<FirmVolume> all(final ExchangeState state) {
        return Arrays.stream(state.deadlines.reviews.byId())
                .map(FirmVolume.class::cast)
                .toList();
    }

    /** Adds a trade to the volume of both firms, and returns what it added. A firm's trade with itself adds nothing. */
    long count(final EngineOrder maker, final EngineOrder taker, final long quantity, final long notional) {
        final long worth = maker.owner() == taker.owner() ? 0 : worth(maker.instrument, quantity, notional);
        if (worth != 0) {
            add(maker.account.master, worth);
            add(taker.account.master, worth);
        }
        return worth;
    }

    void review(final FirmVolume volume, final long now) {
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

    /** What a trade is worth in the volume asset; 0 if no last price leads there from its quote asset. */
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
