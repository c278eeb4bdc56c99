package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;
import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.engine.base.Ascii;
import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.rules.OrderListRules;
import io.unidatum.exchange.engine.rules.SideCapacity;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.funds.KeySpendingLimit;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Arrays;

/** Handles NewOrderList, which atomically places an OCO pair, or an entry with one or two exits. */
public final class NewOrderListHandler implements CommandHandler {
    private static final int MAX_ORDERS = 3;

    private final NewOrderListDecoder decoder = new NewOrderListDecoder();
    private final ClientOrderId clientListId = new ClientOrderId();
    private final OrderDraft[] drafts = new OrderDraft[MAX_ORDERS];
    private final int[] members = new int[MAX_ORDERS];
    private final ExchangeState state;
    private final SideCapacity sideCapacity;
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final ListTerms lists;
    private final OrderFunds funds;
    private final AccountRegistry accounts;
    private final OrderAcceptance acceptance;
    private final OrderExecution execution;
    private final OrderListRules listRules;

    private ListType type;
    private int size;

    /** The entry order; NO_ORDER in an OCO list. */
    private int entry;

    /** The first order other than the entry. It also carries the stop's hold. */
    private int lead;

    /** The stop leg; NO_ORDER if the list has no OCO pair. */
    private int stop;

    public NewOrderListHandler(
            final ExchangeState state,
            final OrderFactory factory,
            final OrderAcceptance acceptance,
            final OrderExecution execution) {
        this.state = state;
        this.sideCapacity = new SideCapacity(state);
        this.orders = state.orders;
        this.terms = state.terms;
        this.lists = state.lists;
        this.funds = state.funds;
        this.accounts = state.accounts;
        this.acceptance = acceptance;
        this.execution = execution;
        this.listRules = new OrderListRules(state);
        Arrays.setAll(drafts, index -> new OrderDraft(state, factory));
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int account = state.accounts.customerOf(command);
        if (account == NO_ACCOUNT) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        if (state.retention.isOrderEntrySuspended()) {
            return RejectReason.ORDER_ENTRY_SUSPENDED;
        }
        RejectReason reason = read(command);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (accounts.isBlocked(account)) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        create(account, command.now());
        reason = check(command);
        if (reason == RejectReason.NONE && !command.isTest()) {
            start(command, outcome);
        } else {
            outcome.tested.set(orders, members[0], entry == NO_ORDER ? 0 : orders.hold(lead));
            for (int i = 0; i < size; i++) {
                orders.release(members[i]);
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
            drafts[i].readGroupEntry(command, i);
            if (drafts[i].instrumentId() != drafts[0].instrumentId()) {
                return RejectReason.UNSUPPORTED;
            }
            final Instrument instrument = state.instruments.get(drafts[i].instrumentId());
            reason = instrument == null
                    ? RejectReason.UNKNOWN_INSTRUMENT
                    : drafts[i].checkForm(instrument, command.now(), i == 0 || type != ListType.BRACKET);
        }
        return reason;
    }

    private void create(final int account, final long now) {
        final Instrument instrument = state.instruments.get(drafts[0].instrumentId());
        clientListId.read(decoder.buffer(), nameOffset());
        for (int i = 0; i < size; i++) {
            members[i] = drafts[i].create(account, instrument, now);
            lists.enlist(members[i], type, size, clientListId);
        }
        final int first = type == ListType.OCO ? 0 : 1;
        entry = first == 0 ? NO_ORDER : members[0];
        lead = members[first];
        stop = first + 1 < size ? members[first + 1] : NO_ORDER;
    }

    private RejectReason check(final Command command) {
        if (stop != NO_ORDER && !listRules.isPair(lead, stop)
                || entry != NO_ORDER && !(listRules.mayBePending(lead) && listRules.mayBePending(members[size - 1]))) {
            return RejectReason.UNSUPPORTED;
        }
        if (entry != NO_ORDER && orders.has(entry, OrderFlag.SHRINKING)) {
            return RejectReason.UNSUPPORTED;
        }
        RejectReason reason = drafts[0].check(members[0], orders.account(lead), orders.instrument(lead), command);
        for (int i = 1; i < size && reason == RejectReason.NONE; i++) {
            reason = entry == NO_ORDER
                    ? drafts[i].check(stop, orders.account(lead), orders.instrument(lead), command)
                    : checkExit(i);
        }
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (stop != NO_ORDER && !listRules.areApart(lead, stop)) {
            return RejectReason.INVALID_OCO;
        }
        reason = checkRoom();
        return reason == RejectReason.NONE ? checkCover(command) : reason;
    }

    private RejectReason checkExit(final int index) {
        final int exit = members[index];
        if (type == ListType.BRACKET) {
            if (!listRules.isExitOf(exit, entry)) {
                return RejectReason.INVALID_EXIT;
            }

            orders.reopen(exit, orders.price(exit), orders.quantityLots(entry));
        }
        return drafts[index].checkPending(exit, entry);
    }

    private RejectReason checkRoom() {
        long buyLots = 0;
        long sellLots = 0;
        boolean hasCheapBid = false;
        for (int i = 0; i < size; i++) {
            final ClientOrderId id = drafts[i].clientOrderId();
            // With at most three orders, comparing each with its cyclic successor covers all pairs.
            if (!id.isEmpty() && id.matches(drafts[(i + 1) % size].clientOrderId())) {
                return RejectReason.DUPLICATE_CLIENT_ORDER_ID;
            }
            final long lots = orders.mayRest(members[i]) ? orders.leaves(members[i]) : 0;
            buyLots = Money.add(buyLots, orders.isBuy(members[i]) ? lots : 0);
            sellLots = Money.add(sellLots, orders.isBuy(members[i]) ? 0 : lots);
            hasCheapBid |= sideCapacity.isCheapBid(members[i]);
        }
        final RejectReason room = state.capacity.checkOrders(orders.account(lead), orders.instrument(lead), size);
        if (room != RejectReason.NONE) {
            return room;
        }
        final RejectReason reason = checkSide(BookSide.BUY, buyLots, hasCheapBid);
        return reason == RejectReason.NONE ? checkSide(BookSide.SELL, sellLots, hasCheapBid) : reason;
    }

    /** The exits of a cheap bid count as cheap too, because they take room without holding any funds. */
    private RejectReason checkSide(final BookSide side, final long lots, final boolean hasCheapBid) {
        return lots == Money.OVERFLOW
                ? sideCapacity.refusal()
                : sideCapacity.check(
                        orders.account(lead), orders.instrument(lead), side.ordinal(), lots, hasCheapBid && lots != 0);
    }

    private RejectReason checkCover(final Command command) {
        for (int i = 0; i < size; i++) {
            orders.hold(members[i], funds.firstHold(members[i], orders.instrument(members[i])));
            if (orders.hold(members[i]) == Money.OVERFLOW) {
                return RejectReason.NOTIONAL_OVERFLOW;
            }
        }
        if (stop != NO_ORDER) {
            orders.hold(lead, Math.max(orders.hold(lead), orders.hold(stop)));
            orders.hold(stop, 0);
        }
        if (isPaidByEntry()) {
            orders.hold(lead, 0);
        }
        final long first = entry == NO_ORDER ? 0 : orders.hold(entry);
        // If the entry and the exits hold the same asset, the balance must also cover the sum of their holds.
        final long second = entry != NO_ORDER && orders.side(entry) == orders.side(lead)
                ? Money.add(first, orders.hold(lead))
                : orders.hold(lead);
        final int head = members[0];
        if (second == Money.OVERFLOW
                || accounts.available(orders.account(head), orders.heldAsset(head)) < first
                || accounts.available(orders.account(lead), orders.heldAsset(lead)) < second) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        return KeySpendingLimit.covers(acceptance.spendingLimitOf(head, command), first, command.now())
                        && KeySpendingLimit.covers(acceptance.spendingLimitOf(lead, command), second, command.now())
                ? RejectReason.NONE
                : RejectReason.SPENDING_LIMIT;
    }

    /** Whether the exits sell no more than the entry buys. Then they need no funds or spending limit. */
    private boolean isPaidByEntry() {
        return entry != NO_ORDER
                && orders.isBuy(entry)
                && !orders.isBuy(lead)
                && orders.quantityLots(lead) <= orders.quantityLots(entry);
    }

    private void start(final Command command, final Outcome outcome) {
        accounts.countOrder(orders.account(lead), command.now());
        if (stop != NO_ORDER) {
            terms.link(lead, stop);
        }
        for (int i = 0; i < size; i++) {
            acceptance.identify(members[i], command, drafts[i].clientOrderId());
            lists.listId(members[i], orders.id(members[0]));
            if (entry != NO_ORDER && i > 0) {
                orders.addFlags(members[i], OrderFlag.PENDING);
            }
            if (i == 0 || !isPaidByEntry()) {
                acceptance.charge(members[i], command);
            } else if (state.recordsExemptKeys()) {
                lists.exemptKey(members[i], command.actor());
            }
        }
        for (int i = 0; i < size; i++) {
            acceptance.announce(members[i], orders.instrument(lead));
        }
        if (entry == NO_ORDER) {
            execution.beginPair(lead, stop, outcome);
            return;
        }
        lists.exit(entry, lead);
        lists.entry(lead, entry);
        lists.promisedLots(lead, isPaidByEntry() ? 0 : orders.quantityLots(lead));
        for (int i = 1; i < size; i++) {
            execution.startPending(members[i]);
        }
        execution.begin(entry, orders.instrument(entry), outcome);
    }

    private int nameOffset() {
        return decoder.offset() + NewOrderListDecoder.clientListIdEncodingOffset();
    }
}
