package io.unidatum.exchange.engine.handler.orders;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.engine.base.Ascii;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.rules.OrderListRules;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.AccountRegistry;
import io.unidatum.exchange.engine.state.ClientOrderId;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.KeySpendingLimit;
import io.unidatum.exchange.engine.state.Outcome;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Arrays;

/** Handles NewOrderList, which atomically places an OCO pair, or an entry with one or two exits. */
public final class NewOrderListHandler implements CommandHandler {
    private static final int MAX_ORDERS = 3;

    private final NewOrderListDecoder decoder = new NewOrderListDecoder();
    private final OrderDraft[] drafts = new OrderDraft[MAX_ORDERS];
    private final EngineOrder[] orders = new EngineOrder[MAX_ORDERS];
    private final ExchangeState state;
    private final OrderAcceptance acceptance;
    private final OrderExecution execution;

    private ListType type;
    private int size;

    /** The entry order; null in an OCO list. */
    private EngineOrder entry;

    /** The first order other than the entry. It also carries the stop's hold. */
    private EngineOrder lead;

    /** The stop leg; null if the list has no OCO pair. */
    private EngineOrder stop;

    public NewOrderListHandler(
            final ExchangeState state,
            final OrderFactory factory,
            final OrderAcceptance acceptance,
            final OrderExecution execution) {
        this.state = state;
        this.acceptance = acceptance;
        this.execution = execution;
        Arrays.setAll(drafts, index -> new OrderDraft(state, factory));
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final Account account = state.accounts.customer(command.account());
        if (account == null) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        if (state.retention.isOrderEntrySuspended()) {
            return RejectReason.ORDER_ENTRY_SUSPENDED;
        }
        RejectReason reason = read(command);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (account.isBlocked()) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        create(account, command.now());
        reason = check(command);
        if (reason == RejectReason.NONE && !command.isTest()) {
            start(command, outcome);
        } else {
            outcome.tested.set(orders[0], entry == null ? 0 : lead.hold);
            for (int i = 0; i < size; i++) {
                state.orderPool.release(orders[i]);
            }
        }
        return reason;
    }

    private RejectReason read(final Command command) {
        type = decoder.listType();
        size = command.tailWord(1);
        if (type == ListType.NULL_VAL || type == ListType.SBE_UNKNOWN) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        if (size < 2 || size > (type == ListType.OCO ? 2 : MAX_ORDERS)) {
            return RejectReason.UNSUPPORTED;
        }
        if (!Ascii.isPrintable(decoder.buffer(), nameOffset(), ClientOrderId.LENGTH)) {
            return RejectReason.INVALID_CLIENT_ORDER_ID;
        }
        RejectReason reason = RejectReason.NONE;
        for (int i = 0; i < size && reason == RejectReason.NONE; i++) {
            final NewOrderDecoder order = drafts[i].wrapGroupEntry(command, i);
            if (order.instrumentId() != drafts[0].decoder.instrumentId()) {
                return RejectReason.UNSUPPORTED;
            }
            final Instrument instrument = state.instruments.get(order.instrumentId());
            reason = instrument == null
                    ? RejectReason.UNKNOWN_INSTRUMENT
                    : drafts[i].checkForm(instrument, command.now(), i == 0 || type != ListType.BRACKET);
        }
        return reason;
    }

    private void create(final Account account, final long now) {
        final Instrument instrument = state.instruments.get(drafts[0].decoder.instrumentId());
        for (int i = 0; i < size; i++) {
            orders[i] = drafts[i].create(account, instrument, now);
            state.orderPool.enlist(orders[i], type, size).clientListId.read(decoder.buffer(), nameOffset());
        }
        final int first = type == ListType.OCO ? 0 : 1;
        entry = first == 0 ? null : orders[0];
        lead = orders[first];
        stop = first + 1 < size ? orders[first + 1] : null;
    }

    private RejectReason check(final Command command) {
        if (stop != null && !OrderListRules.isPair(lead, stop)
                || entry != null
                        && !(OrderListRules.mayBePending(lead) && OrderListRules.mayBePending(orders[size - 1]))) {
            return RejectReason.UNSUPPORTED;
        }
        if (entry != null && entry.has(OrderFlag.PERSISTENT)) {
            return RejectReason.UNSUPPORTED;
        }
        RejectReason reason = drafts[0].check(orders[0], command);
        for (int i = 1; i < size && reason == RejectReason.NONE; i++) {
            reason = entry == null ? drafts[i].check(stop, command) : checkExit(i);
        }
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (stop != null && !OrderListRules.areApart(lead, stop)) {
            return RejectReason.INVALID_OCO;
        }
        reason = checkRoom();
        return reason == RejectReason.NONE ? checkCover(command) : reason;
    }

    private RejectReason checkExit(final int index) {
        final EngineOrder exit = orders[index];
        if (type == ListType.BRACKET) {
            if (!OrderListRules.isExitOf(exit, entry)) {
                return RejectReason.INVALID_EXIT;
            }
            exit.quantityLots = entry.quantityLots;
            exit.reopen(exit.price(), entry.quantityLots);
        }
        return drafts[index].checkPending(exit, entry);
    }

    private RejectReason checkRoom() {
        long buyLots = 0;
        long sellLots = 0;
        for (int i = 0; i < size; i++) {
            final ClientOrderId id = drafts[i].clientOrderId;
            // With at most three orders, comparing each with its cyclic successor covers all pairs.
            if (!id.isEmpty() && id.matches(drafts[(i + 1) % size].clientOrderId)) {
                return RejectReason.DUPLICATE_CLIENT_ORDER_ID;
            }
            final long lots = orders[i].mayRest ? orders[i].leaves() : 0;
            buyLots = Money.add(buyLots, orders[i].isBuy() ? lots : 0);
            sellLots = Money.add(sellLots, orders[i].isBuy() ? 0 : lots);
        }
        final RejectReason room = state.capacity.checkOrders(lead.account, lead.instrument, size);
        if (room != RejectReason.NONE) {
            return room;
        }
        final boolean fits = buyLots != Money.OVERFLOW
                && sellLots != Money.OVERFLOW
                && lead.instrument.hasRoomFor(BookSide.BUY, buyLots)
                && lead.instrument.hasRoomFor(BookSide.SELL, sellLots);
        return fits ? RejectReason.NONE : RejectReason.QUANTITY_TOO_LARGE;
    }

    private RejectReason checkCover(final Command command) {
        for (int i = 0; i < size; i++) {
            orders[i].hold = orders[i].firstHold();
            if (orders[i].hold == Money.OVERFLOW) {
                return RejectReason.NOTIONAL_OVERFLOW;
            }
        }
        if (stop != null) {
            lead.hold = Math.max(lead.hold, stop.hold);
            stop.hold = 0;
        }
        if (isPaidByEntry()) {
            lead.hold = 0;
        }
        final long first = entry == null ? 0 : entry.hold;
        // If the entry and the exits hold the same asset, the balance must also cover the sum of their holds.
        final long second = entry != null && entry.side() == lead.side() ? Money.add(first, lead.hold) : lead.hold;
        final EngineOrder head = orders[0];
        if (second == Money.OVERFLOW
                || head.account.available(head.heldAsset()) < first
                || lead.account.available(lead.heldAsset()) < second) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        return KeySpendingLimit.covers(acceptance.spendingLimitOf(head, command), first, command.now())
                        && KeySpendingLimit.covers(acceptance.spendingLimitOf(lead, command), second, command.now())
                ? RejectReason.NONE
                : RejectReason.SPENDING_LIMIT;
    }

    /** Whether the exits sell no more than the entry buys. Then they need no funds or spending limit. */
    private boolean isPaidByEntry() {
        return entry != null && entry.isBuy() && !lead.isBuy() && lead.quantityLots <= entry.quantityLots;
    }

    private void start(final Command command, final Outcome outcome) {
        lead.account.countOrder(command.now());
        if (stop != null) {
            lead.linked = stop;
            stop.linked = lead;
        }
        for (int i = 0; i < size; i++) {
            acceptance.identify(orders[i], command, drafts[i].clientOrderId);
            orders[i].list.listId = orders[0].id;
            if (entry != null && i > 0) {
                orders[i].flags |= OrderFlag.PENDING;
            }
            if (i == 0 || !isPaidByEntry()) {
                acceptance.charge(orders[i], command);
            } else if (state.recordsExemptKeys()) {
                orders[i].list.exemptKey = command.actor();
            }
        }
        for (int i = 0; i < size; i++) {
            acceptance.announce(orders[i]);
        }
        if (entry == null) {
            execution.beginPair(lead, stop, outcome);
            return;
        }
        entry.list.exit = lead;
        lead.list.entry = entry;
        lead.list.promisedLots = isPaidByEntry() ? 0 : lead.quantityLots;
        for (int i = 1; i < size; i++) {
            execution.startPending(orders[i]);
        }
        execution.begin(entry, outcome);
    }

    private int nameOffset() {
        return decoder.offset() + NewOrderListDecoder.clientListIdEncodingOffset();
    }
}
