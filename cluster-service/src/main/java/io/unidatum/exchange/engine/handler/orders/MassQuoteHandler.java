package io.unidatum.exchange.engine.handler.orders;

import io.unidatum.exchange.book.Prevention;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.rules.CurrentRates;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.AccountPosition;
import io.unidatum.exchange.engine.state.AccountRegistry;
import io.unidatum.exchange.engine.state.ClientOrderId;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.MakerProtection;
import io.unidatum.exchange.engine.state.Outcome;
import io.unidatum.exchange.engine.state.Quotes;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.protocol.QuoteSummary;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Handles MassQuote, which atomically replaces all of an account's quotes in an instrument. With the flag skipCrossing,
 * the old quotes never stay because the new ones cannot be placed: that would let a stranger's order or fill pin them.
 */
public final class MassQuoteHandler implements CommandHandler {
    private static final ClientOrderId NO_CLIENT_ORDER_ID = new ClientOrderId();

    private final MassQuoteDecoder decoder = new MassQuoteDecoder();
    private final QuoteLevels levels = new QuoteLevels();
    /** A scratch outcome, because only events report what happens to the order of a level. */
    private final Outcome ignoredOutcome = new Outcome();

    private final ExchangeState state;
    private final JournalFramer framer;
    private final CurrentRates rates;
    private final QuoteRules rules;
    private final OrderFactory orders;
    private final OrderAcceptance acceptance;
    private final OrderEvents events;
    private final OrderExecution execution;

    public MassQuoteHandler(
            final ExchangeState state,
            final JournalFramer framer,
            final OrderFactory orders,
            final OrderAcceptance acceptance,
            final OrderEvents events,
            final OrderExecution execution) {
        this.state = state;
        this.framer = framer;
        this.rates = new CurrentRates(state);
        this.rules = new QuoteRules(state, orders, levels);
        this.orders = orders;
        this.acceptance = acceptance;
        this.events = events;
        this.execution = execution;
    }

    private static boolean hasLevels(final Command command) {
        return command.tailWord(1) != 0;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final Account account = state.accounts.customer(command.account());
        if (account == null) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        final int flags = decoder.flags().getRaw();
        final int knownFlags = OrderFlag.POST_ONLY | (state.hasQuoteResults() ? QuoteSummary.FLAGS : 0);
        if (state.retention.isOrderEntrySuspended() && hasLevels(command) && !skipsCrossing(flags & knownFlags)) {
            return RejectReason.ORDER_ENTRY_SUSPENDED;
        }
        final Instrument instrument = state.instruments.get(decoder.instrumentId());
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (!SelfTrades.isKnown(decoder.selfTradePreventionRaw(), state) || (flags & ~knownFlags) != 0) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        final RejectReason reason = levels.read(decoder, instrument);
        return reason == RejectReason.NONE ? quote(account, instrument, flags, command, outcome) : reason;
    }

    private static boolean skipsCrossing(final int flags) {
        return (flags & OrderFlag.SKIP_CROSSING) != 0;
    }

    private RejectReason quote(
            final Account account,
            final Instrument instrument,
            final int flags,
            final Command command,
            final Outcome outcome) {
        final long skipped = skipsCrossing(flags) ? rules.crossingLevels(account, instrument) : 0;
        levels.remove(skipped);
        final RejectReason refusal =
                levels.size() == 0 ? RejectReason.NONE : check(account, instrument, flags, command);
        if (refusal != RejectReason.NONE) {
            if (!skipsCrossing(flags)) {
                return refusal;
            }
            levels.clear();
        }
        if (levels.size() != 0) {
            account.countOrder(command.now());
        }
        if ((flags & QuoteSummary.FLAGS) != 0) {
            outcome.quotes(state.nextOrderId, levels.keptLevels(), skipped, framer.lastSequence(), refusal);
        }
        final boolean isPostOnly = (flags & (OrderFlag.POST_ONLY | OrderFlag.SKIP_CROSSING)) != 0;
        replace(
                positionOf(account, instrument),
                OrderFlag.MASS_QUOTE | (isPostOnly ? OrderFlag.POST_ONLY : 0),
                command);
        return RejectReason.NONE;
    }

    /** Checks one or more levels, and pairs them with the quotes that they keep. */
    private RejectReason check(
            final Account account, final Instrument instrument, final int flags, final Command command) {
        RejectReason reason = checkAccess(account, instrument, flags, command.now());
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (state.enforcesMinimumSize() && levels.isAnyTooSmall(instrument)) {
            return RejectReason.ORDER_TOO_SMALL;
        }
        final AccountPosition position = positionOf(account, instrument);
        levels.match(position.quotes);
        reason = rules.check(position);
        if (reason == RejectReason.NONE
                && (flags & OrderFlag.POST_ONLY) != 0
                && rules.crossingLevels(account, instrument) != 0) {
            reason = RejectReason.POST_ONLY_WOULD_TAKE;
        }
        return reason == RejectReason.NONE ? rules.checkSpending(position, command) : reason;
    }

    /** Returns the position that has the account's quotes, which may then be changed. */
    private AccountPosition positionOf(final Account account, final Instrument instrument) {
        final AccountPosition position = state.positions.obtain(account, instrument);
        if (position.quotes == null) {
            position.quotes = new Quotes();
            state.positions.recount(position);
        }
        for (int i = 0; i < position.quotes.size(); i++) {
            state.barrier.preserve(position.quotes.get(i));
        }
        return position;
    }

    private void replace(final AccountPosition position, final int orderFlags, final Command command) {
        cancelOthers(position.quotes, command.sparesAfter());
        if (levels.size() == 0) {
            // Whatever is left has been spared by a late withdrawal, and stays as it is.
            return;
        }
        for (int i = 0; i < position.quotes.size(); i++) {
            acceptance.takeOver(position.quotes.get(i), command);
        }
        reduceKept(position.quotes);
        raiseKept(position.quotes);
        placeNew(
                position,
                orderFlags,
                SelfTrades.prevention(SelfTrades.chosen(decoder.selfTradePreventionRaw())),
                command);
    }

    private RejectReason checkAccess(
            final Account account, final Instrument instrument, final int flags, final long now) {
        if (state.retention.isOrderEntrySuspended()) {
            return RejectReason.ORDER_ENTRY_SUSPENDED;
        }
        if (account.isBlocked()) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        if (MakerProtection.isFrozen(state.positions.get(account, instrument), now)) {
            return RejectReason.MAKER_PROTECTION;
        }
        if (instrument.isClosedByPurge()) {
            return RejectReason.OVERLOADED;
        }
        switch (instrument.status) {
            case HALTED:
                return RejectReason.INSTRUMENT_HALTED;
            case CANCEL_ONLY:
                return RejectReason.INSTRUMENT_CANCEL_ONLY;
            case POST_ONLY:
                if ((flags & OrderFlag.POST_ONLY) == 0 && rules.crossingLevels(account, instrument) != 0) {
                    return RejectReason.INSTRUMENT_POST_ONLY;
                }
                break;
            default:
                break;
        }
        return account.isWithinRate(now) ? RejectReason.NONE : RejectReason.RATE_LIMITED;
    }

    private void cancelOthers(final Quotes present, final long sparesAfter) {
        int index = 0;
        while (index < present.size()) {
            final EngineOrder order = present.get(index);
            if (levels.lots(order) != 0 || order.acceptedTime > sparesAfter) {
                index++;
            } else {
                execution.cancel(order, CancelReason.MASS_QUOTE, ignoredOutcome);
            }
        }
    }

    /** Reduces quotes before any is increased, so that the released funds are available for the increases. */
    private void reduceKept(final Quotes present) {
        for (int i = 0; i < present.size(); i++) {
            final EngineOrder order = present.get(i);
            final long lots = levels.lots(order);
            if (lots < order.leaves()) {
                final long oldLots = order.leaves();
                order.instrument.book.reduce(order, lots);
                resize(order, lots - oldLots);
                state.openQuantities.recount(order);
                events.amended(order, order.price(), oldLots, oldLots, true);
            }
        }
    }

    private void raiseKept(final Quotes present) {
        for (int i = 0; i < present.size(); i++) {
            final EngineOrder order = present.get(i);
            final long lots = levels.lots(order);
            if (lots > order.leaves()) {
                final long oldLots = order.leaves();
                order.instrument.book.remove(order);
                rates.beforeResize(order, lots);
                order.reopen(order.price(), lots);
                resize(order, lots - oldLots);
                events.amended(order, order.price(), oldLots, oldLots, false);
                execution.execute(order, ignoredOutcome);
            }
        }
    }

    /** Updates the total quantity and the hold after the open quantity has changed. */
    private static void resize(final EngineOrder order, final long moreLots) {
        order.quantityLots += moreLots;
        final long hold = order.holdFor(order.price(), order.leaves());
        order.account.hold(order.heldAsset(), hold - order.hold);
        order.hold(hold);
    }

    private void placeNew(
            final AccountPosition position, final int flags, final Prevention prevention, final Command command) {
        for (int i = 0; i < levels.size(); i++) {
            if (levels.kept(i) == null) {
                final EngineOrder order = levels.newOrder(i, position, orders);
                order.special = true;
                order.flags = flags;
                order.prevention(prevention);
                order.hold = order.holdFor(order.price(), order.leaves());
                acceptance.number(order, command, NO_CLIENT_ORDER_ID);
                acceptance.announce(order);
                execution.execute(order, ignoredOutcome);
            }
        }
    }
}
