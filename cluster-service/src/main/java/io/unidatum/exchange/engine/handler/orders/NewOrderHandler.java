package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;
import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.rules.SideCapacity;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.funds.KeySpendingLimit;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Handles NewOrder: validates the order, holds funds for its worst case, and then executes it or adds it to the trigger
 * book. {@link ReplaceOrderHandler} uses the same steps.
 */
public final class NewOrderHandler implements CommandHandler {
    final OrderDraft draft;

    private final ExchangeState state;
    private final SideCapacity sideCapacity;
    private final OrderRecords orders;
    private final OrderFunds funds;
    private final AccountRegistry accounts;
    private final OrderAcceptance acceptance;
    private final OrderExecution execution;

    public NewOrderHandler(
            final ExchangeState state,
            final OrderFactory factory,
            final OrderAcceptance acceptance,
            final OrderExecution execution) {
        this.state = state;
        this.sideCapacity = new SideCapacity(state);
        this.orders = state.orders;
        this.funds = state.funds;
        this.accounts = state.accounts;
        this.draft = new OrderDraft(state, factory);
        this.acceptance = acceptance;
        this.execution = execution;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        draft.read(command);
        final int account = accounts.customerOf(command);
        final Instrument instrument = state.instruments.get(draft.instrumentId());
        final RejectReason reason = checkForm(command, account, instrument);
        return reason == RejectReason.NONE ? place(command, account, instrument, NO_ORDER, outcome) : reason;
    }

    /** Validates the draft's fields. An unknown account is NO_ACCOUNT, and an unknown instrument null. */
    RejectReason checkForm(final Command command, final int account, final Instrument instrument) {
        if (account == NO_ACCOUNT) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        if (state.retention.isOrderEntrySuspended()) {
            return RejectReason.ORDER_ENTRY_SUSPENDED;
        }
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        return draft.checkForm(instrument, command.now(), true);
    }

    /**
     * Makes the remaining checks, and places the order if it passes them.
     *
     * @param replaced the order to cancel once all checks have passed; NO_ORDER for none.
     */
    RejectReason place(
            final Command command,
            final int account,
            final Instrument instrument,
            final int replaced,
            final Outcome outcome) {
        if (accounts.isBlocked(account)) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        final boolean mayBeCharged = accounts.hasSpendingLimits(account);
        int balance = accounts.balance(account, instrument.heldSlot(draft.sideOrdinal()));

        final int order = draft.create(account, instrument, command.now());
        RejectReason reason = draft.check(order, account, instrument, command);
        if (reason == RejectReason.NONE) {
            reason = checkCover(order, balance, instrument);
        }
        if (reason == RejectReason.NONE && mayBeCharged) {
            reason = checkSpending(order, command);
        }
        if (reason != RejectReason.NONE || command.isTest()) {
            outcome.tested.set(orders, order, 0);
            orders.release(order);
            return reason;
        }
        if (replaced != NO_ORDER) {
            execution.cancel(replaced, CancelReason.USER, null);
            execution.exits().catchUp(outcome);
            balance = acceptance.balanceOf(order, instrument);
        }
        accounts.countOrder(account, command.now());
        acceptance.identify(order, command, draft.clientOrderId());
        if (mayBeCharged) {
            acceptance.charge(order, command);
        }
        acceptance.announce(order, instrument, balance);
        execution.begin(order, instrument, outcome);
        return RejectReason.NONE;
    }

    private RejectReason checkCover(final int order, final int balance, final Instrument instrument) {
        final int side = orders.sideOrdinal(order);
        final long lotsToRest = orders.mayRest(order) ? orders.leaves(order) : 0;
        final long hold = funds.firstHold(order, instrument);
        orders.hold(order, hold);
        if (hold == Money.OVERFLOW) {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        final boolean replaces = draft.replaced.count() != 0;
        final long released = replaces ? draft.replaced.released(instrument.heldAsset(side)) : 0;
        if (accounts.availableAt(balance) < hold - released) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        final long moreLots = lotsToRest - (replaces ? draft.replaced.lotsToRest(orders.side(order)) : 0);
        return instrument.hasAmpleRoomFor(side, moreLots) ? RejectReason.NONE : checkReserve(order, moreLots);
    }

    private RejectReason checkReserve(final int order, final long moreLots) {
        return sideCapacity.check(order, moreLots, orders.mayRest(order) && sideCapacity.isCheapBid(order));
    }

    private RejectReason checkSpending(final int order, final Command command) {
        final KeySpendingLimit spendingLimit = acceptance.spendingLimitOf(order, command);
        return spendingLimit == null
                        || orders.hold(order) - draft.replaced.released(spendingLimit)
                                <= spendingLimit.remaining(command.now())
                ? RejectReason.NONE
                : RejectReason.SPENDING_LIMIT;
    }
}
