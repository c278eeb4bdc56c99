package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.events.FirmEvents;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountDetails;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.accounts.FirmVolume;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.Position;
import io.unidatum.exchange.protocol.TradingVolume;
import java.util.Arrays;
import java.util.List;

/** Accumulates each firm's trading volume and reviews its fee tier once a day. */
public final class FirmVolumes {
    private final ExchangeState state;
    private final OrderRecords orders;
    private final AccountRegistry accounts;
    private final AccountDetails details;
    private final FirmEvents events;

    public FirmVolumes(final ExchangeState state, final FirmEvents events) {
        this.state = state;
        this.orders = state.orders;
        this.accounts = state.accounts;
        this.details = state.details;
        this.events = events;
    }

    /** Returns a new list of the volumes scheduled for review, sorted by account. */
    public static List<FirmVolume> all(final ExchangeState state) {
        return Arrays.stream(state.deadlines.reviews.byId())
                .map(FirmVolume.class::cast)
                .toList();
    }

    /** Adds a trade to both firms' volumes and returns the amount added. Trades within one firm do not count. */
    long count(final int maker, final int taker, final long quantity, final long notional) {
        final long worth =
                orders.owner(maker) == orders.owner(taker) ? 0 : worth(orders.instrument(maker), quantity, notional);
        if (worth != 0) {
            add(accounts.master(orders.account(maker)), worth);
            add(accounts.master(orders.account(taker)), worth);
        }
        return worth;
    }

    public void review(final FirmVolume volume, final long now) {
        final int master = volume.master;
        final long today = TradingVolume.day(now);
        final long traded = volume.before(today);
        final int earned = state.fees.earnedBy(traded);
        if (earned != accounts.earnedTier(master)) {
            accounts.earnedTier(master, earned);
            events.tierEarned(master, traded);
        }
        if (earned == FeeSchedule.NONE && volume.before(today + 1) == 0) {
            details.volume(master, null);
        } else {
            state.deadlines.reviews.set(volume, TradingVolume.nextReview(accounts.id(master), now));
        }
    }

    private void add(final int master, final long worth) {
        if (details.volume(master) == null) {
            details.volume(master, new FirmVolume(master, accounts.id(master)));
            state.deadlines.reviews.set(
                    details.volume(master), TradingVolume.nextReview(accounts.id(master), state.time()));
        }
        details.volume(master).add(TradingVolume.day(state.time()), worth);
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
