package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.BalanceView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.FillView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.client.view.ProtectionView;
import io.unidatum.exchange.client.view.TransferView;
import io.unidatum.exchange.gateway.core.account.AccountFeed;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.protocol.binary.EventBatch.AccountFrames;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.session.StreamKind;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;

/**
 * Encodes account events in batches, one per journal frame. It also records the events of all accounts in a replay
 * window from which sessions resume, without allocating for accounts that have no session. Confined to the read model's
 * thread, except for {@link #begin}, {@link #follow} and {@link #end}.
 */
final class PrivateEvents implements AccountFeed.Recorder {
    private static final long MARK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final Duration VIEW_WAIT = Duration.ofSeconds(3);
    /**
     * The maximum total number of orders in the snapshots that are built after a reload, all at the same time. Sessions
     * whose snapshots do not fit must log on again.
     */
    private static final int MAX_RELOADED_ORDERS = 100_000;

    private final MessageEncoder encoder = new MessageEncoder();
    private final ReplayWindow window;
    private final Consumer<EventBatch> sink;
    /** The ids of the accounts whose events are streamed. Access is synchronised on the set. */
    private final LongHashSet followed = new LongHashSet();

    /** The accounts whose latest events are not yet followed by an EventsThrough. */
    private final List<AccountFrames> unmarked = new ArrayList<>();

    private ExchangeView view;
    private Long2ObjectHashMap<AccountFrames> frames = new Long2ObjectHashMap<>();
    private long nextMarkNs = System.nanoTime();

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

    /**
     * Starts streaming an account's events.
     *
     * @param after the last sequence that the client has, or 0 for none.
     * @param first receives a replay if the window reaches back far enough, otherwise a snapshot. It is called on the
     *     read model's thread, after the events that it covers and before any later ones.
     * @return a future that fails if the read model does not catch up in time.
     */
    CompletableFuture<?> begin(
            final ReadModel readModel, final long account, final long after, final Consumer<byte[]> first) {
        follow(account);
        return readModel.isBeyondJournal(after).thenCompose(isBeyond -> {
            final long known = isBeyond ? 0 : after;
            return readModel.query(account, known, VIEW_WAIT, current -> {
                first.accept(beginning(readModel, current, account, known));
                return null;
            });
        });
    }

    /** Includes an account's events in the batches from now on. */
    void follow(final long account) {
        synchronized (followed) {
            followed.add(account);
        }
    }

    /** Stops streaming an account's events once its last session has ended. */
    void end(final long account) {
        synchronized (followed) {
            followed.remove(account);
        }
    }

    /** Resets the replay window and queues a snapshot for each subscribed account. */
    @Override
    public void onLoaded(final ExchangeView loaded) {
        view = loaded;
        window.clear(loaded.sequence());
        frames = new Long2ObjectHashMap<>();
        unmarked.clear();
        nextMarkNs = System.nanoTime();
        final List<Long> accounts;
        synchronized (followed) {
            accounts = List.copyOf(followed);
        }
        int room = MAX_RELOADED_ORDERS;
        for (final long account : accounts) {
            final AccountView found = loaded.account(account);
            if (found != null && found.openOrders().size() > room) {
                framesOf(account).areEventsMissing = true;
            } else if (found != null) {
                room -= found.openOrders().size();
                final byte[] snapshot = snapshot(loaded, account);
                framesOf(account).add(snapshot, snapshot.length);
            }
        }
    }

    private byte[] beginning(
            final ReadModel readModel, final ExchangeView current, final long account, final long after) {
        if (after == 0 || after < window.floor() || after > current.sequence()) {
            final AccountView found = current.account(account);
            readModel.admitList(found == null ? 0 : found.openOrders().size());
            return snapshot(current, account);
        }
        final ByteArrayOutputStream out = new ByteArrayOutputStream(4096);
        out.write(encoder.frame(), 0, encoder.start(StreamKind.RESUMED, after));
        window.replay(account, after, out::writeBytes);
        out.write(encoder.frame(), 0, encoder.through(current.sequence(), current.time()));
        return out.toByteArray();
    }

    @Override
    public void onOrder(final OrderView order) {
        add(order.account(), order.lastSequence(), encoder.order(order, order.lastSequence()));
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
            sink.accept(new EventBatch(frames.values(), view.sequence()));
            frames = new Long2ObjectHashMap<>();
        }
    }

    private void mark() {
        if (unmarked.isEmpty()) {
            return;
        }
        final int length = encoder.through(view.sequence(), view.time());
        for (int i = 0; i < unmarked.size(); i++) {
            unmarked.get(i).bytes.write(encoder.frame(), 0, length);
            unmarked.get(i).isMarked = true;
        }
        unmarked.clear();
    }

    private void add(final long account, final long sequence, final int length) {
        window.add(account, sequence, encoder.frame(), length);
        final boolean isFollowed;
        synchronized (followed) {
            isFollowed = followed.contains(account);
        }
        if (isFollowed) {
            framesOf(account).add(encoder.frame(), length);
        }
    }

    private AccountFrames framesOf(final long account) {
        final AccountFrames own = frames.computeIfAbsent(account, AccountFrames::new);
        if (own.isMarked) {
            own.isMarked = false;
            unmarked.add(own);
        }
        return own;
    }

    private byte[] snapshot(final ExchangeView current, final long account) {
        final AccountView found = current.account(account);
        final long sequence = current.sequence();
        final ByteArrayOutputStream out = new ByteArrayOutputStream(4096);
        out.write(encoder.frame(), 0, encoder.start(StreamKind.SNAPSHOT, sequence));
        if (found != null) {
            out.write(encoder.frame(), 0, encoder.account(found, sequence));
            found.balances().forEach(balance -> out.write(encoder.frame(), 0, encoder.balance(balance, sequence)));
            found.openOrders().forEach(order -> out.write(encoder.frame(), 0, encoder.order(order, sequence)));
            found.protections()
                    .values()
                    .forEach(protection -> out.write(encoder.frame(), 0, encoder.protection(protection, sequence)));
        }
        out.write(encoder.frame(), 0, encoder.through(sequence, current.time()));
        return out.toByteArray();
    }
}
