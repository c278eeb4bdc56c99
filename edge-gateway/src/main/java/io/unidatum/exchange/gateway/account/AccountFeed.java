package io.unidatum.exchange.gateway.account;

import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.BalanceView;
import io.unidatum.exchange.client.view.ConnectionView;
import io.unidatum.exchange.client.view.DepositView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.ExchangeViewListener;
import io.unidatum.exchange.client.view.FillView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.client.view.ProtectionView;
import io.unidatum.exchange.client.view.TransferView;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.gateway.account.Execution.Kind;
import io.unidatum.exchange.gateway.view.Fill;
import io.unidatum.exchange.gateway.view.OrderRecord;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.event.OrderAcceptedDecoder;
import io.unidatum.exchange.sbe.event.OrderAmendedDecoder;
import io.unidatum.exchange.sbe.event.OrderReducedDecoder;
import io.unidatum.exchange.sbe.event.OrderTermsDecoder;
import io.unidatum.exchange.sbe.event.OrderTriggeredDecoder;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.collections.ArrayUtil;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Tells listeners what happens to the accounts that they follow, in the journal's order. For accounts that nobody
 * follows it does no work. Lives on the view's thread; {@link #follow} and {@link #leave} are for any thread.
 */
public class AccountFeed implements ExchangeViewListener {
    private static final AccountListener[] NOBODY = {};

    private final Set<AccountListener> told = new LinkedHashSet<>();
    /**
     * Guarded by this object: a lock that is nearly always free costs less than boxing an account's number. The arrays
     * do not change; they are gone through at each event.
     */
    private final Long2ObjectHashMap<AccountListener[]> followers = new Long2ObjectHashMap<>();

    private Recorder recorder;
    private ExchangeView view;
    private OrderRecord latest;
    private OrderView accepted;
    private Execution acceptance;

    /**
     * Is told of all accounts, followed or not, before those who follow one. It takes what the view tells as it is:
     * copies that hardly anybody looks at would cost the view's thread too much.
     */
    public interface Recorder extends ExchangeViewListener {
        /** The view was filled anew from an image; the end of a frame follows. */
        void onLoaded(ExchangeView loaded);
    }

    /** Sets who is told of all accounts. Before there is a view. */
    public void recorder(final Recorder listener) {
        recorder = listener;
    }

    /** Begins to tell a listener of an account, unless it is told already. */
    public synchronized void follow(final long account, final AccountListener listener) {
        final AccountListener[] present = find(account);
        if (!List.of(present).contains(listener)) {
            followers.put(account, ArrayUtil.add(present, listener));
        }
    }

    /** Ends it: what is being told right now may still arrive. */
    public synchronized void leave(final long account, final AccountListener listener) {
        final AccountListener[] others = ArrayUtil.remove(find(account), listener);
        if (others.length == 0) {
            followers.remove(account);
        } else {
            followers.put(account, others);
        }
    }

    private synchronized AccountListener[] find(final long account) {
        final AccountListener[] own = followers.get(account);
        return own == null ? NOBODY : own;
    }

    /** Whether there is anything to ask here. */
    boolean hasView() {
        return view != null;
    }

    /** The view that is told of; null while there is none. */
    protected ExchangeView view() {
        return view;
    }

    /** How an account stands now. On the view's thread, as all questions here. */
    public AccountFacts account(final long account) {
        return new AccountFacts(view, account);
    }

    /** An order as it is now; null if it is not known any more. */
    public OrderRecord order(final long orderId) {
        final OrderView order = view.order(orderId);
        return order == null ? null : record(order);
    }

    /** The global sequence of the last event that was told of. */
    public long sequence() {
        return view.sequence();
    }

    /** The global sequence of the event that is being told of. */
    public long eventSequence() {
        return view.eventSequence();
    }

    /** The cluster time of the command that is being told of, ns. */
    public long timeNs() {
        return view.time();
    }

    /** Takes in a view that was filled from an image. */
    public void onLoaded(final ExchangeView loaded) {
        final long toldUntil = acceptance != null ? acceptance.sequence() - 1 : view == null ? 0 : view.sequence();
        view = loaded;
        latest = null;
        accepted = null;
        acceptance = null;
        if (recorder != null) {
            recorder.onLoaded(loaded);
        }
        final Map<Long, AccountListener[]> present;
        synchronized (this) {
            present = new HashMap<>(followers);
        }
        present.forEach((account, own) -> {
            for (final AccountListener follower : own) {
                follower.onLoaded(account, toldUntil);
                told.add(follower);
            }
        });
        onFrameEnd(loaded.sequence(), true);
    }

    @Override
    public void onOrder(final OrderView order) {
        if (recorder != null) {
            recorder.onOrder(order);
        }
        final AccountListener[] own = followersOf(order.account());
        if (own.length == 0) {
            return;
        }
        final int event = view.eventTemplateId();
        if (event != OrderTermsDecoder.TEMPLATE_ID) {
            tellAccepted();
        }
        for (final AccountListener follower : own) {
            follower.onOrder(record(order));
        }
        switch (event) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> {
                // Its stop price and the like are told next.
                accepted = order;
                acceptance = execution(Kind.NEW, order, null);
            }
            case OrderTermsDecoder.TEMPLATE_ID -> {
                if (accepted == order) {
                    acceptance =
                            new Execution(Kind.NEW, record(order), null, acceptance.sequence(), acceptance.timeNs());
                }
                tellAccepted();
            }
            case OrderAmendedDecoder.TEMPLATE_ID ->
                tell(own, order.hasJustWoken() ? Kind.TRIGGERED : Kind.REPLACED, order, null);
            case OrderReducedDecoder.TEMPLATE_ID -> tell(own, Kind.RESTATED, order, null);
            case OrderTriggeredDecoder.TEMPLATE_ID -> tell(own, Kind.TRIGGERED, order, null);
            case TradeDecoder.TEMPLATE_ID -> {
                // Told by onFill.
            }
            default -> tell(own, order.status() == OrderStatus.EXPIRED ? Kind.EXPIRED : Kind.CANCELLED, order, null);
        }
    }

    @Override
    public void onFill(final OrderView order, final FillView fill) {
        if (recorder != null) {
            recorder.onFill(order, fill);
        }
        final AccountListener[] own = followersOf(order.account());
        if (own.length > 0) {
            tellAccepted();
            final Fill known = Fill.of(fill);
            for (final AccountListener follower : own) {
                follower.onFill(record(order), known);
            }
            tell(own, Kind.TRADE, order, known);
        }
    }

    @Override
    public void onReduced(final OrderView order, final long quantity) {
        final AccountListener[] own = followersOf(order.account());
        if (own.length > 0) {
            tellAccepted();
            for (final AccountListener follower : own) {
                follower.onReduced(record(order), quantity);
            }
        }
    }

    @Override
    public void onBalance(final BalanceView balance) {
        if (recorder != null) {
            recorder.onBalance(balance);
        }
        final AccountListener[] own = followersOf(balance.account());
        if (own.length > 0) {
            final Balance known = Balance.of(view, balance);
            for (final AccountListener follower : own) {
                follower.onBalance(known);
            }
        }
    }

    @Override
    public void onDeposit(final DepositView deposit) {
        tell(Funding.of(deposit, view.asset(deposit.assetId()).name()));
    }

    @Override
    public void onWithdrawal(final WithdrawalView withdrawal) {
        tell(Funding.of(withdrawal, view.asset(withdrawal.assetId()).name()));
    }

    @Override
    public void onTransfer(final TransferView transfer) {
        if (recorder != null) {
            recorder.onTransfer(transfer);
        }
        tell(Funding.of(transfer, view.asset(transfer.assetId()).name()));
    }

    @Override
    public void onSubAccount(final AccountView subAccount) {
        for (final AccountListener follower : followersOf(subAccount.master().account())) {
            follower.onSubAccount(subAccount.account());
        }
    }

    @Override
    public void onProtection(final ProtectionView protection) {
        if (recorder != null) {
            recorder.onProtection(protection);
        }
        final String symbol = view.instrument(protection.instrumentId()).symbol();
        for (final AccountListener follower : followersOf(protection.account())) {
            follower.onProtection(protection.account(), AccountFacts.protection(protection, symbol, view.time()));
        }
    }

    private void tell(final Funding funding) {
        for (final AccountListener follower : followersOf(funding.account())) {
            follower.onFunding(funding);
        }
    }

    @Override
    public void onAccount(final AccountView account) {
        if (recorder != null) {
            recorder.onAccount(account);
        }
        for (final AccountListener follower : followersOf(account.account())) {
            follower.onAccount(account(account.account()));
        }
    }

    @Override
    public void onDeadManTimer(final AccountView account) {
        for (final AccountListener follower : followersOf(account.account())) {
            follower.onDeadManTimer(account(account.account()));
        }
    }

    @Override
    public void onConnection(final ConnectionView connection) {
        for (final AccountListener follower : followersOf(connection.account())) {
            follower.onConnection(connection.account(), AccountFacts.connection(connection));
        }
    }

    @Override
    public void onGap(final long nextSequence) {
        if (recorder != null) {
            recorder.onGap(nextSequence);
        }
    }

    @Override
    public void onFrameEnd(final long lastSequence, final boolean lastOfCommand) {
        if (lastOfCommand) {
            tellAccepted();
        }
        if (!told.isEmpty()) {
            told.forEach(follower -> follower.onFrameEnd(lastSequence, lastOfCommand));
        }
        if (recorder != null) {
            recorder.onFrameEnd(lastSequence, lastOfCommand);
        }
        if (lastOfCommand) {
            told.clear();
        }
    }

    private AccountListener[] followersOf(final long account) {
        final AccountListener[] own = find(account);
        Collections.addAll(told, own);
        return own;
    }

    private void tellAccepted() {
        if (accepted != null) {
            final OrderRecord now = record(accepted);
            for (final AccountListener follower : followersOf(accepted.account())) {
                follower.onExecution(acceptance, now);
            }
            accepted = null;
            acceptance = null;
        }
    }

    private void tell(final AccountListener[] own, final Kind kind, final OrderView order, final Fill fill) {
        final Execution execution = execution(kind, order, fill);
        for (final AccountListener follower : own) {
            follower.onExecution(execution, execution.order());
        }
    }

    private Execution execution(final Kind kind, final OrderView order, final Fill fill) {
        return new Execution(kind, record(order), fill, view.eventSequence(), order.updatedTime());
    }

    /** An order as it is now; the last one is kept, since an event tells of an order more than once. */
    private OrderRecord record(final OrderView order) {
        if (latest == null || latest.orderId() != order.orderId() || latest.sequence() != order.lastSequence()) {
            latest = OrderRecord.of(order, view.instrument(order.instrumentId()).symbol());
        }
        return latest;
    }
}
