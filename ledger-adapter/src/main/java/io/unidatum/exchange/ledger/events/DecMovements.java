package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.LedgerKind;
import io.unidatum.exchange.ledger.rows.StartPoint;
import io.unidatum.exchange.ledger.rows.TradeBooking;
import io.unidatum.exchange.ledger.rows.TradeBooking.Role;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.event.AssetCreatedDecoder;
import io.unidatum.exchange.sbe.event.BalanceChangedDecoder;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalEndedDecoder;

/**
 * Reports the events that move DEC to a {@link DecListener}. For each account, the reported amounts add up to its
 * balance in the ledger. Not thread safe.
 */
final class DecMovements {
    private final InstrumentAssets instruments;
    private final DecListener listener;
    private final TradeBooking.Listener netting = this::net;
    private int decAsset;
    private long makerAmount;
    private long takerAmount;

    /** {@code decAsset} is the id of DEC, or 0 while there is no such asset. */
    DecMovements(final InstrumentAssets instruments, final int decAsset, final DecListener listener) {
        this.instruments = instruments;
        this.decAsset = decAsset;
        this.listener = listener;
    }

    void onAsset(final AssetCreatedDecoder event) {
        if (event.name().equals("DEC")) {
            decAsset = event.assetId();
        }
    }

    /** Returns whether the trade was reported. */
    boolean onTrade(final long sequence, final long time, final TradeDecoder event) {
        if (listener == DecListener.NONE) {
            return false;
        }
        final StartPoint.Assets assets = instruments.of(event.instrumentId(), sequence);
        if (assets.base() != decAsset && assets.quote() != decAsset) {
            return false;
        }
        final boolean takerBuys = event.takerSideRaw() == Side.BUY.value();
        makerAmount = 0;
        takerAmount = 0;
        TradeBooking.book(
                assets, takerBuys, event.quantity(), event.notional(), event.makerFee(), event.takerFee(), netting);
        report(sequence, time, event);
        return true;
    }

    void onBalance(final long sequence, final BalanceChangedDecoder event) {
        if (event.assetId() == decAsset) {
            listener.onBooking(sequence, event.account(), event.amount());
        }
    }

    void onWithdrawalEnded(final long sequence, final WithdrawalEndedDecoder event) {
        if (event.assetId() == decAsset && event.state() == WithdrawalState.COMPLETED) {
            listener.onBooking(sequence, event.account(), -Math.addExact(event.amount(), event.fee()));
            listener.onBooking(sequence, ReservedAccounts.HOUSE, event.fee() - event.networkFee());
        }
    }

    private void net(final LedgerKind kind, final int assetId, final Role from, final Role to, final long amount) {
        if (assetId == decAsset) {
            add(from, Math.negateExact(amount));
            add(to, amount);
        }
    }

    /** The fee account's amount is not kept, because it follows from the other two. */
    private void add(final Role role, final long amount) {
        if (role == Role.MAKER) {
            makerAmount = Math.addExact(makerAmount, amount);
        } else if (role == Role.TAKER) {
            takerAmount = Math.addExact(takerAmount, amount);
        }
    }

    private void report(final long sequence, final long time, final TradeDecoder event) {
        listener.onTrade(new DecTrade(
                sequence,
                time,
                event.tradeId(),
                event.instrumentId(),
                event.price(),
                event.quantity(),
                event.takerSideRaw(),
                event.makerAccount(),
                event.takerAccount(),
                makerAmount,
                takerAmount));
    }
}
