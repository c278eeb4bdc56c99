package io.unidatum.exchange.gateway.core.account;

import io.unidatum.exchange.gateway.core.view.OrderRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Replays stored changes to one listener, then switches to the live feed.
 *
 * <p>Live changes are buffered during the replay. If the buffer overflows, it is discarded and the replay is extended
 * to cover it, because the ledger stores the same changes. Positions only increase, so skipping everything up to the
 * last delivered position removes any overlap between the two sources.
 *
 * <p>The buffer and the live flag are guarded by {@code this}. Only one thread at a time calls the listener.
 */
final class Follower implements AccountListener {

    private static final long PAUSE_MS = 5;

    private final AccountFeed feed;
    private final Set<Long> accounts = ConcurrentHashMap.newKeySet();
    private final boolean withSubAccounts;
    private final Consumer<AccountChange> listener;
    private final BooleanSupplier hasRoom;
    private final StoredChanges stored;
    private final CatchUpBuffer waiting;
    private List<AccountChange> frame = new ArrayList<>();
    private boolean isLive = true;
    private boolean isReading;
    private long storedUntil;
    private long deliveredPosition;
    private volatile boolean isClosed;

    /** Creates a follower that delivers the changes after a position. */
    Follower(
            final AccountFeed feed,
            final Set<Long> accounts,
            final boolean withSubAccounts,
            final long afterPosition,
            final StoredChanges stored,
            final CatchUpBuffer waiting,
            final Consumer<AccountChange> listener,
            final BooleanSupplier hasRoom) {
        this.feed = feed;
        this.accounts.addAll(accounts);
        this.withSubAccounts = withSubAccounts;
        this.deliveredPosition = afterPosition;
        this.stored = stored;
        this.waiting = waiting;
        this.listener = listener;
        this.hasRoom = hasRoom;
    }

    /** Subscribes to the feed. Delivery starts once a view is loaded. Runs on the read model's thread. */
    void begin() {
        accounts.forEach(account -> feed.follow(account, this));
        if (feed.hasView()) {
            followSubAccounts();
            jump(0, feed.sequence());
        }
    }

    void close() {
        isClosed = true;
    }

    /** Unsubscribes. Runs on the read model's thread, so that it cannot overtake {@link #begin}. */
    void end() {
        accounts.forEach(account -> feed.leave(account, this));
        frame.clear();
        synchronized (this) {
            waiting.clear();
        }
    }

    @Override
    public void onLoaded(final long account, final long deliveredUntil) {
        followSubAccounts();
        jump(deliveredUntil, feed.sequence());
    }

    @Override
    public void onSubAccount(final long subAccount) {
        if (withSubAccounts && accounts.add(subAccount)) {
            feed.follow(subAccount, this);
        }
    }

    /**
     * Adds the sub-accounts of all accounts at once, because the first {@link #onLoaded} call already starts the
     * replay.
     */
    private void followSubAccounts() {
        if (withSubAccounts) {
            List.copyOf(accounts).stream()
                    .map(feed::account)
                    .filter(AccountFacts::exists)
                    .flatMap(master -> master.firm().subAccounts().stream())
                    .forEach(sub -> onSubAccount(sub.id()));
        }
    }

    /** Handles a jump in the view's sequence by reading the skipped changes from PostgreSQL. */
    private void jump(final long fromSequence, final long toSequence) {
        frame.clear();
        synchronized (this) {
            if (isLive) {
                deliveredPosition = Math.max(deliveredPosition, AccountChange.positionAfter(fromSequence));
                if (deliveredPosition >= AccountChange.positionAfter(toSequence)) {
                    return;
                }
            }
            isLive = false;
            waiting.clear();
        }
        readUntil(toSequence);
    }

    @Override
    public void onExecution(final Execution execution, final OrderRecord latest) {
        frame.add(execution);
    }

    @Override
    public void onFunding(final Funding funding) {
        frame.add(funding);
    }

    @Override
    public void onFrameEnd() {
        if (frame.isEmpty()) {
            return;
        }
        final List<AccountChange> changes = frame;
        frame = new ArrayList<>();
        synchronized (this) {
            if (!isLive) {
                if (!waiting.offer(changes)) {
                    waiting.clear();
                    storedUntil = changes.get(changes.size() - 1).sequence();
                }
                return;
            }
        }
        deliverAll(changes);
    }

    private void readUntil(final long sequence) {
        synchronized (this) {
            storedUntil = Math.max(storedUntil, sequence);
            if (isReading) {
                return;
            }
            isReading = true;
        }
        read(new StoredChanges.Cursor(AccountChange.sequenceBefore(deliveredPosition)));
    }

    private void read(final StoredChanges.Cursor cursor) {
        if (isClosed) {
            return;
        }
        if (!hasRoom.getAsBoolean()) {
            CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS).execute(() -> read(cursor));
            return;
        }
        final long until;
        synchronized (this) {
            until = storedUntil;
        }
        if (cursor.after() >= until) {
            goLive();
            return;
        }
        stored.read(Set.copyOf(accounts), cursor, until).thenAccept(page -> {
            deliverAll(page.changes());
            deliveredPosition = Math.max(
                    deliveredPosition, AccountChange.positionAfter(page.next().after()));
            read(page.next());
        });
    }

    /** Drains the buffered changes, then switches to live delivery. */
    private void goLive() {
        while (true) {
            final List<AccountChange> next;
            synchronized (this) {
                if (AccountChange.positionAfter(storedUntil) > deliveredPosition) {
                    break;
                }
                if (waiting.isEmpty()) {
                    isLive = true;
                    isReading = false;
                    return;
                }
                next = waiting.drain();
            }
            deliverAll(next);
        }
        // The buffer overflowed or the view jumped. Read the dropped changes from PostgreSQL.
        read(new StoredChanges.Cursor(AccountChange.sequenceBefore(deliveredPosition)));
    }

    private void deliverAll(final List<AccountChange> changes) {
        for (final AccountChange change : changes) {
            if (change.position() > deliveredPosition && !isClosed) {
                listener.accept(change);
                deliveredPosition = change.position();
            }
        }
    }
}
