package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.BalanceView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.FillView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.client.view.ProtectionView;
import io.unidatum.exchange.client.view.TransferView;
import io.unidatum.exchange.gateway.core.account.AccountFeed;
import io.unidatum.exchange.gateway.core.history.ExchangeHistory;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.protocol.binary.EventBatch.AccountFrames;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.event.OrderTermsDecoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;

/**
 * Encodes account events in batches, one per journal frame. It also records the events of all accounts in a replay
 * window, so that a short absence needs no PostgreSQL, without allocating for accounts that have no session. Confined
 * to the read model's thread, except that one other thread may call {@link #follow} and {@link #leave}.
 */
final class PrivateEvents implements AccountFeed.Recorder {
    private static final long MARK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final MessageEncoder encoder = new MessageEncoder();
    private final ReplayWindow window;
    private final Consumer<EventBatch> sink;

    /** The accounts whose latest events are not yet followed by an EventsThrough. */
    private final List<AccountFrames> unmarked = new ArrayList<>();

    /** The ids of the accounts whose events are streamed. It is copied on write, because every event reads it. */
    private volatile LongHashSet followed = new LongHashSet();

    private ExchangeView view;
    private Long2ObjectHashMap<AccountFrames> frames = new Long2ObjectHashMap<>();
    private long nextMarkNs = System.nanoTime();

    /**
     * The order of the current command's latest OrderUpdate, or null once that has been handed over. The journal states
     * an order's special terms and its place in the book in later events, which complete this update where it stands.
     */
    private OrderView lastOrder;

    private long lastOrderSequence;
    private int lastOrderIndex;
    private Frames lastOrderFrames;
    private int lastOrderOffset;

    /**
     * Registers with the feed. Must be called before the read model's thread starts.
     *
     * @param sink receives each batch on the read model's thread; must not block.
     */
    PrivateEvents(final AccountFeed feed, final int replayBytes, final Consumer<EventBatch> sink) {
        this.sink = sink;
        window = new ReplayWindow(replayBytes);
        feed.recorder(this);
    }

    /** Includes an account's events in the batches from now on. */
    void follow(final long account) {
        final LongHashSet next = copyOfFollowed();
        next.add(account);
        followed = next;
    }

    /** Stops streaming an account's events once its last session has ended. */
    void leave(final long account) {
        final LongHashSet next = copyOfFollowed();
        next.remove(account);
        followed = next;
    }

    /** Whether every event after a sequence can be replayed. */
    boolean canReplay(final long after) {
        return after >= window.floor();
    }

    /** Appends an account's events after a sequence. */
    void replay(final long account, final long after, final Frames out) {
        window.replay(account, after, frame -> out.add(frame, frame.length));
    }

    @Override
    public void onLoaded(final ExchangeView loaded) {
        view = loaded;
        window.clear(loaded.sequence());
        frames = new Long2ObjectHashMap<>();
        unmarked.clear();
        sink.accept(new EventBatch(List.of(), loaded.sequence(), true));
    }

    @Override
    public void onOrder(final OrderView order) {
        if (order == lastOrder && view.eventTemplateId() == OrderTermsDecoder.TEMPLATE_ID) {
            completeLastOrder();
        } else {
            addOrder(order);
        }
    }

    @Override
    public void onRested(final OrderView order) {
        if (order == lastOrder) {
            completeLastOrder();
        } else {
            addOrder(order);
        }
    }

    @Override
    public void onFill(final OrderView order, final FillView fill) {
        add(order.account(), fill.sequence(), encoder.fill(order, fill));
    }

    @Override
    public void onBalance(final BalanceView balance) {
        if (balance.account() >= ReservedAccounts.FIRST_CUSTOMER) {
            add(balance.account(), balance.sequence(), encoder.balance(balance, balance.sequence()));
        }
    }

    @Override
    public void onAccount(final AccountView account) {
        final long sequence = view.eventSequence();
        add(account.account(), sequence, encoder.account(account, sequence));
    }

    @Override
    public void onTransfer(final TransferView transfer) {
        add(transfer.account(), transfer.sequence(), encoder.transfer(transfer));
    }

    @Override
    public void onProtection(final ProtectionView protection) {
        add(protection.account(), view.eventSequence(), encoder.protection(protection, view.eventSequence()));
    }

    @Override
    public void onDeadManTimer(final AccountView account) {
        final long sequence = view.eventSequence();
        final AccountFrames own = add(account.account(), sequence, encoder.deadMan(account, sequence));
        if (own != null) {
            own.hasDeadManUpdate = true;
        }
    }

    @Override
    public void onGap(final long nextSequence) {
        // A client that resumes from before the gap may hold lost events, so it gets a snapshot.
        window.clear(nextSequence);
    }

    @Override
    public void onCommandEnd(final long lastSequence) {
        mark();
    }

    @Override
    public void onFrameEnd(final long lastSequence) {
        mark();
        final long nowNs = System.nanoTime();
        if (!frames.isEmpty() || nowNs - nextMarkNs >= 0) {
            nextMarkNs = nowNs + MARK_INTERVAL_NS;
            sink.accept(new EventBatch(frames.values(), view.sequence(), false));
            frames = new Long2ObjectHashMap<>();
        }
    }

    private void addOrder(final OrderView order) {
        final int length = encoder.order(order, order.lastSequence());
        final AccountFrames own = add(order.account(), order.lastSequence(), length);
        lastOrder = order;
        lastOrderSequence = order.lastSequence();
        lastOrderIndex = window.lastIndex();
        lastOrderFrames = own == null ? null : own.frames;
        lastOrderOffset = own == null ? 0 : own.frames.length() - length;
    }

    private void completeLastOrder() {
        final int length = encoder.order(lastOrder, lastOrderSequence);
        window.overwrite(lastOrderIndex, encoder.frame(), length);
        if (lastOrderFrames != null) {
            lastOrderFrames.overwrite(lastOrderOffset, encoder.frame(), length);
        }
    }

    private void mark() {
        lastOrder = null;
        lastOrderFrames = null;
        if (unmarked.isEmpty()) {
            return;
        }
        final int length = encoder.through(view.sequence(), view.time());
        for (int i = 0; i < unmarked.size(); i++) {
            unmarked.get(i).frames.add(encoder.frame(), length);
            unmarked.get(i).isMarked = true;
        }
        unmarked.clear();
    }

    /** Records the frame just encoded. Returns the account's part of the batch, or null if it is not followed. */
    private AccountFrames add(final long account, final long sequence, final int length) {
        window.add(account, sequence, encoder.frame(), length);
        if (!followed.contains(account)) {
            return null;
        }
        final AccountFrames own = frames.computeIfAbsent(account, AccountFrames::new);
        if (own.isMarked) {
            own.isMarked = false;
            unmarked.add(own);
        }
        own.frames.add(encoder.frame(), length);
        own.events++;
        return own;
    }

    private LongHashSet copyOfFollowed() {
        final LongHashSet copy = new LongHashSet();
        copy.addAll(followed);
        return copy;
    }

    /** Encodes an account's present state straight from the view. Valid only during a query of the read model. */
    static final class State {
        private final MessageEncoder encoder = new MessageEncoder();
        private final ReadModel readModel;
        private final ExchangeView view;
        private final long account;

        private State(final ReadModel readModel, final ExchangeView view, final long account) {
            this.readModel = readModel;
            this.view = view;
            this.account = account;
        }

        /** Runs a query as {@link ReadModel#query} does. */
        static <T> CompletableFuture<T> query(
                final ReadModel readModel,
                final long account,
                final long minSequence,
                final Duration wait,
                final Function<State, T> query) {
            return readModel.query(
                    account, minSequence, wait, view -> query.apply(new State(readModel, view, account)));
        }

        /** Runs a query that may add all open orders; see {@link ReadModel#queryList}. */
        static <T> CompletableFuture<T> queryList(
                final ReadModel readModel,
                final long account,
                final long minSequence,
                final Duration wait,
                final BooleanSupplier addsOpenOrders,
                final Function<State, T> query) {
            return readModel.queryList(
                    account,
                    minSequence,
                    wait,
                    view -> addsOpenOrders.getAsBoolean() && hasManyOrders(view.account(account)),
                    view -> query.apply(new State(readModel, view, account)));
        }

        private static boolean hasManyOrders(final AccountView owner) {
            return owner != null && ReadModel.isLong(0, owner.openOrders().size());
        }

        long sequence() {
            return view.sequence();
        }

        long time() {
            return view.time();
        }

        /** A sequence that no fill of the account exceeds; 0 if there is no such account. */
        long lastFill() {
            final AccountView owner = view.account(account);
            return owner == null ? 0 : ExchangeHistory.lastFill(owner);
        }

        void addOpenOrders(final Frames frames) {
            final AccountView owner = ReadModel.requireAccount(view, account);
            readModel.admitList(owner.openOrders().size());
            owner.openOrders()
                    .forEach(order -> frames.add(encoder.frame(), encoder.order(order, order.lastSequence())));
        }

        /** Adds an order by its id or, if that is 0, by its client order id. Returns false if the view lacks it. */
        boolean addOrder(final long orderId, final String clientOrderId, final Frames frames) {
            final OrderView order = orderId != 0 ? view.order(orderId) : view.order(account, clientOrderId);
            if (order == null || order.account() != account) {
                return false;
            }
            frames.add(encoder.frame(), encoder.order(order, order.lastSequence()));
            return true;
        }

        void addBalances(final Frames frames) {
            ReadModel.requireAccount(view, account)
                    .balances()
                    .forEach(balance -> frames.add(encoder.frame(), encoder.balance(balance, balance.sequence())));
        }

        /** Adds the body of a stream's snapshot, which is empty if there is no such account. */
        void addSnapshot(final Frames frames) {
            final AccountView owner = view.account(account);
            if (owner == null) {
                return;
            }
            final byte[] frame = encoder.frame();
            final long sequence = view.sequence();
            readModel.admitList(owner.openOrders().size());
            frames.add(frame, encoder.account(owner, sequence));
            owner.balances().forEach(balance -> frames.add(frame, encoder.balance(balance, sequence)));
            owner.openOrders().forEach(order -> frames.add(frame, encoder.order(order, sequence)));
            owner.protections()
                    .values()
                    .forEach(protection -> frames.add(frame, encoder.protection(protection, sequence)));
            if (owner.deadManDeadline() != 0) {
                frames.add(frame, encoder.deadMan(owner, sequence));
            }
        }
    }
}
