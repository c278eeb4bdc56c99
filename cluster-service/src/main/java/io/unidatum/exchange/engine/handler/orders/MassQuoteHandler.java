package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;
import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.Prevention;
import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.rules.CurrentRates;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.AccountPosition;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.MakerProtection;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.Quotes;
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
    private final OrderRecords orders;
    private final OrderFunds funds;
    private final AccountRegistry accounts;
    private final JournalFramer framer;
    private final CurrentRates rates;
    private final QuoteRules rules;
    private final OrderFactory factory;
    private final OrderAcceptance acceptance;
    private final OrderEvents events;
    private final OrderExecution execution;

    public MassQuoteHandler(
            final ExchangeState state,
            final JournalFramer framer,
            final OrderFactory factory,
            final OrderAcceptance acceptance,
            final OrderEvents events,
            final OrderExecution execution) {
        this.state = state;
        this.orders = state.orders;
        this.funds = state.funds;
        this.accounts = state.accounts;
        this.framer = framer;
        this.rates = new CurrentRates(state);
        this.rules = new QuoteRules(state, factory, levels);
        this.factory = factory;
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
        final int account = state.accounts.customerOf(command);
        if (account == NO_ACCOUNT) {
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
        if (state.hasCancelCutoffs() && !hasLevels(command) && hasOnlyNewerQuotes(account, instrument, command)) {
            return RejectReason.EXPIRED_COMMAND;
        }
        final RejectReason reason = levels.read(decoder, instrument);
        return reason == RejectReason.NONE ? quote(account, instrument, flags, command, outcome) : reason;
    }

    /**
     * Whether an empty quote is to spare the account's quotes. It spares all or none, because only a reject can tell
     * every client that quotes are left, and a reject has no effect.
     */
    private boolean hasOnlyNewerQuotes(final int account, final Instrument instrument, final Command command) {
        final AccountPosition position = state.positions.get(account, instrument);
        final Quotes present = position == null ? null : position.quotes();
        if (present == null || present.size() == 0) {
            return false;
        }
        final long cutoff = command.sparesAfter(true);
        for (int i = 0; i < present.size(); i++) {
            if (orders.acceptedTime(present.get(i)) <= cutoff) {
                return false;
            }
        }
        return true;
    }

    private static boolean skipsCrossing(final int flags) {
        return (flags & OrderFlag.SKIP_CROSSING) != 0;
    }

    private RejectReason quote(
            final int account,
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
            accounts.countOrder(account, command.now());
        }
        if ((flags & QuoteSummary.FLAGS) != 0) {
            outcome.quotes(state.nextOrderId(), levels.keptLevels(), skipped, framer.lastSequence(), refusal);
        }
        final boolean isPostOnly = (flags & (OrderFlag.POST_ONLY | OrderFlag.SKIP_CROSSING)) != 0;
        replace(
                positionOf(account, instrument),
                OrderFlag.MASS_QUOTE | (isPostOnly ? OrderFlag.POST_ONLY : 0),
                command);
        return RejectReason.NONE;
    }

    /** Checks one or more levels, and pairs them with the quotes that they keep. */
    private RejectReason check(final int account, final Instrument instrument, final int flags, final Command command) {
        RejectReason reason = checkAccess(account, instrument, flags, command.now());
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (state.enforcesMinimumSize() && levels.isAnyTooSmall(instrument)) {
            return RejectReason.ORDER_TOO_SMALL;
        }
        final AccountPosition position = positionOf(account, instrument);
        levels.match(orders, position.quotes());
        reason = rules.check(position);
        if (reason == RejectReason.NONE
                && (flags & OrderFlag.POST_ONLY) != 0
                && rules.crossingLevels(account, instrument) != 0) {
            reason = RejectReason.POST_ONLY_WOULD_TAKE;
        }
        return reason == RejectReason.NONE ? rules.checkSpending(position, command) : reason;
    }

    /** Returns the position that has the account's quotes, which may then be changed. */
    private AccountPosition positionOf(final int account, final Instrument instrument) {
        final AccountPosition position = state.positions.obtain(account, instrument);
        if (position.quotes() == null) {
            position.obtainQuotes();
            state.positions.recount(position);
        }
        for (int i = 0; i < position.quotes().size(); i++) {
            state.barrier.preserveOrder(position.quotes().get(i));
        }
        return position;
    }

    private void replace(final AccountPosition position, final int orderFlags, final Command command) {
        cancelOthers(position.quotes(), state.hasCancelCutoffs() ? Long.MAX_VALUE : command.sparesAfter(false));
        if (levels.size() == 0) {
            // Whatever is left has been spared under encoding version 12, and stays as it is.
            return;
        }
        for (int i = 0; i < position.quotes().size(); i++) {
            acceptance.takeOver(position.quotes().get(i), command);
        }
        reduceKept(position.quotes());
        raiseKept(position.quotes());
        placeNew(
                position,
                orderFlags,
                SelfTrades.prevention(SelfTrades.chosen(decoder.selfTradePreventionRaw())),
                command);
    }

    private RejectReason checkAccess(final int account, final Instrument instrument, final int flags, final long now) {
        if (state.retention.isOrderEntrySuspended()) {
            return RejectReason.ORDER_ENTRY_SUSPENDED;
        }
        if (accounts.isBlocked(account)) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        if (MakerProtection.isFrozen(state.positions.get(account, instrument), now)) {
            return RejectReason.MAKER_PROTECTION;
        }
        if (instrument.isClosedByPurge()) {
            return RejectReason.OVERLOADED;
        }
        switch (instrument.status()) {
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
        return accounts.isWithinRate(account, now) ? RejectReason.NONE : RejectReason.RATE_LIMITED;
    }

    private void cancelOthers(final Quotes present, final long sparesAfter) {
        int index = 0;
        while (index < present.size()) {
            final int order = present.get(index);
            if (levels.lotsOf(order) != 0 || orders.acceptedTime(order) > sparesAfter) {
                index++;
            } else {
                execution.cancel(order, CancelReason.MASS_QUOTE, ignoredOutcome);
            }
        }
    }

    /** Reduces quotes before any is increased, so that the released funds are available for the increases. */
    private void reduceKept(final Quotes present) {
        for (int i = 0; i < present.size(); i++) {
            final int order = present.get(i);
            final long lots = levels.lotsOf(order);
            if (lots < orders.leaves(order)) {
                final long oldLots = orders.leaves(order);
                orders.instrument(order).book.reduce(order, lots);
                rehold(order);
                state.openQuantities.recount(order);
                events.amended(order, orders.price(order), oldLots, oldLots, true);
            }
        }
    }

    private void raiseKept(final Quotes present) {
        for (int i = 0; i < present.size(); i++) {
            final int order = present.get(i);
            final long lots = levels.lotsOf(order);
            if (lots > orders.leaves(order)) {
                final long oldLots = orders.leaves(order);
                orders.instrument(order).book.remove(order);
                rates.beforeResize(order, orders.instrument(order), lots);
                orders.reopen(order, orders.price(order), lots);
                rehold(order);
                events.amended(order, orders.price(order), oldLots, oldLots, false);
                execution.execute(order, orders.instrument(order), ignoredOutcome);
            }
        }
    }

    /** Updates the hold after the open quantity has changed. */
    private void rehold(final int order) {
        funds.holdExactly(order, funds.holdFor(order, orders.price(order), orders.leaves(order)));
    }

    private void placeNew(
            final AccountPosition position, final int flags, final Prevention prevention, final Command command) {
        for (int i = 0; i < levels.size(); i++) {
            if (levels.kept(i) == NO_ORDER) {
                final int order = levels.newOrder(i, position, factory);
                orders.makeSpecial(order, flags, prevention);
                orders.hold(order, funds.holdFor(order, orders.price(order), orders.leaves(order)));
                acceptance.number(order, command, NO_CLIENT_ORDER_ID);
                acceptance.announce(order, position.instrument);
                execution.execute(order, orders.instrument(order), ignoredOutcome);
            }
        }
    }
}
