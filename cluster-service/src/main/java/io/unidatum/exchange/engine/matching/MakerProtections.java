package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.FirmEvents;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.AccountPosition;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.MakerProtection;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetMakerProtectionDecoder;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements market-maker protection and handles SetMakerProtection. Protection fires only after the incoming order has
 * finished matching, because the book must not change during matching and a fill-or-kill order relies on the liquidity
 * it has seen. The quotes are cancelled before any order triggered by those trades executes.
 */
public final class MakerProtections {
    private final SetMakerProtectionDecoder decoder = new SetMakerProtectionDecoder();
    private final List<MakerProtection> due = new ArrayList<>();
    private final ExchangeState state;
    private final FirmEvents events;
    private final MassCancellation cancellation;

    MakerProtections(final ExchangeState state, final FirmEvents events, final MassCancellation cancellation) {
        this.state = state;
        this.events = events;
        this.cancellation = cancellation;
    }

    public RejectReason setMakerProtection(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int account = state.accounts.customerOf(command);
        if (account == NO_ACCOUNT) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        final Instrument instrument = state.instruments.get(decoder.instrumentId());
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (decoder.quantity() < 0) {
            return RejectReason.INVALID_QUANTITY;
        }
        final boolean isOn = decoder.quantity() != 0;
        if (isOn && !areDurationsValid()) {
            return RejectReason.INVALID_DURATION;
        }

        final RejectReason room = isOn ? state.capacity.checkPosition(account, instrument) : RejectReason.NONE;
        if (room != RejectReason.NONE) {
            return room;
        }
        final MakerProtection protection = new MakerProtection(
                account, instrument, decoder.quantity(), isOn ? decoder.windowNs() : 0, isOn ? decoder.freezeNs() : 0);
        final AccountPosition position = state.positions.obtain(account, instrument);
        position.protection(isOn ? protection : null);
        state.positions.recount(position);
        events.protectionChanged(protection);
        return RejectReason.NONE;
    }

    /** Records a fill of a protected maker's quote. */
    void onFill(final MakerProtection protection, final long quantity) {
        if (protection.fill(quantity, state.time()) && !protection.isDue()) {
            protection.isDue(true);
            due.add(protection);
        }
    }

    /** Freezes each maker that has reached its limit and cancels its quotes. Called after an order has been matched. */
    void fire() {
        for (int i = 0; i < due.size(); i++) {
            final MakerProtection protection = due.get(i);
            protection.isDue(false);
            protection.clear();
            protection.frozenUntil(
                    protection.freezeNs == 0 ? Long.MAX_VALUE : Money.addSaturating(state.time(), protection.freezeNs));
            events.protectionChanged(protection);
            cancellation.cancelQuotes(protection.account, protection.instrument);
        }
        if (!due.isEmpty()) {
            due.clear();
        }
    }

    private boolean areDurationsValid() {
        return decoder.windowNs() >= ProtocolLimits.MIN_PROTECTION_WINDOW_NS
                && decoder.freezeNs() >= 0
                && Math.max(decoder.windowNs(), decoder.freezeNs()) <= ProtocolLimits.MAX_PROTECTION_NS;
    }
}
