package io.unidatum.exchange.engine.state.requests;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.protocol.CommandRules;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The senders that number their commands, by epoch. The sum of their windows is bounded, separately for gateways, for
 * all accounts and for each firm, so accounts cannot displace a gateway. A new sender evicts only senders that have
 * been idle for longer than a command can be valid, and looks at no more of them than it needs to make room.
 */
public final class Senders {
    private static final long IDLE_NS = EngineLimits.MAX_VALID_UNTIL_AHEAD_NS;

    /**
     * The terms on which a sender may be opened.
     *
     * @param ofFirm the limit on the windows of its firm.
     * @param ofPool the limit on the windows of all accounts, or of all gateways.
     * @param idleNs how long another firm's sender must have been idle to be evicted.
     */
    private record Terms(long ofFirm, long ofPool, long idleNs) {}

    private static final Terms PLAIN =
            new Terms(CommandRules.MAX_FIRM_WINDOW, EngineLimits.MAX_SENDER_WINDOWS, IDLE_NS);
    private static final Terms OUTSIDE_RESERVE =
            new Terms(CommandRules.MAX_FIRM_WINDOW, EngineLimits.MAX_SENDER_WINDOWS, EngineLimits.ABANDONED_SENDER_NS);
    private static final Terms WITHIN_SHARE = new Terms(
            EngineLimits.SENDER_SHARE, EngineLimits.MAX_SENDER_WINDOWS + EngineLimits.SENDER_RESERVE, IDLE_NS);

    private final Long2ObjectHashMap<Sender> byEpoch = new Long2ObjectHashMap<>();
    private final TreeMap<Long, Sender> inOrder = new TreeMap<>();
    private final Long2ObjectHashMap<SenderPool> byFirm = new Long2ObjectHashMap<>();
    private final SenderPool ofGateways = new SenderPool();
    private final SenderPool ofAccounts = new SenderPool();
    private final SnapshotBarrier barrier;

    public Senders(final SnapshotBarrier barrier) {
        this.barrier = barrier;
    }

    /** Returns the sender with an epoch; null if the epoch never existed, was evicted or precedes a restore. */
    public Sender get(final long epoch) {
        return barrier.preserve(byEpoch.get(epoch));
    }

    /** Returns the sender with an epoch if an account has opened it with this API key, and otherwise null. */
    public Sender ofClient(final long epoch, final long account, final long actor) {
        final Sender sender = get(epoch);
        return sender == null
                        || sender.identity.isGateway()
                        || sender.identity.account() != account
                        || sender.identity.actor() != actor
                ? null
                : sender;
    }

    /**
     * Starts an epoch. It derives from the cluster time, so that a restore from a backup cannot issue it again.
     *
     * @param hasReserve whether the accounts' pool has a reserve for the firms that stay within a share of it.
     * @return null, having changed nothing, if there is no room.
     */
    public Sender open(final Sender.Identity identity, final int window, final long now, final boolean hasReserve) {
        final long epoch = inOrder.isEmpty() ? now : Math.max(now, inOrder.lastKey() + 1);
        final boolean hasRoom = hasReserve && !identity.isGateway()
                ? makeRoom(identity, window, OUTSIDE_RESERVE, now) || makeRoom(identity, window, WITHIN_SHARE, now)
                : makeRoom(identity, window, PLAIN, now);
        if (!hasRoom) {
            return null;
        }
        final Sender sender = new Sender(epoch, identity, window, now);
        sender.snapshotNumber(barrier.number());
        add(sender);
        return sender;
    }

    public void add(final Sender sender) {
        byEpoch.put(sender.epoch, sender);
        inOrder.put(sender.epoch, sender);
        if (!sender.identity.isGateway() && !byFirm.containsKey(sender.identity.firm())) {
            byFirm.put(sender.identity.firm(), new SenderPool());
        }
        enqueue(sender);
    }

    /** Ends an epoch. A snapshot in progress still has the sender, because it holds its own list. */
    public void remove(final Sender sender) {
        byEpoch.remove(sender.epoch);
        inOrder.remove(sender.epoch);
        dequeue(sender);
        if (!sender.identity.isGateway() && byFirm.get(sender.identity.firm()).windows() == 0) {
            byFirm.remove(sender.identity.firm());
        }
    }

    public void clear() {
        sorted().forEach(this::remove);
    }

    /** Returns a new list of all senders, by ascending epoch. */
    public List<Sender> sorted() {
        return new ArrayList<>(inOrder.values());
    }

    /** An upper bound on the number of messages that the senders take in a snapshot. */
    public long itemCount() {
        return inOrder.values().stream().mapToLong(sender -> 1 + sender.span()).sum();
    }

    /** Evicts the senders that must make way for a window, or none if that would not be enough. */
    private boolean makeRoom(final Sender.Identity identity, final int window, final Terms terms, final long now) {
        if (!identity.isGateway() && window > terms.ofFirm()) {
            return false;
        }
        final Set<Sender> evicted = new LinkedHashSet<>();
        final SenderPool firm = identity.isGateway() ? null : byFirm.get(identity.firm());
        if (firm != null && !choose(firm, firm.windows() + window - terms.ofFirm(), now - IDLE_NS, evicted)) {
            return false;
        }
        final SenderPool pool = poolOf(identity);
        final long freed = evicted.stream().mapToLong(sender -> sender.window).sum();
        // While the reserve is in use, the pool is above the lower limit. A new sender may then still replace others.
        final long room = Math.max(0, terms.ofPool() - pool.windows());
        if (!choose(pool, window - freed - room, now - terms.idleNs(), evicted)) {
            return false;
        }
        evicted.forEach(this::remove);
        return true;
    }

    /** Adds a pool's least recently used senders to a set until it has grown by the wanted windows, if it can. */
    private boolean choose(final SenderPool pool, final long wanted, final long usedBefore, final Set<Sender> chosen) {
        long missing = wanted;
        Sender previous = null;
        while (missing > 0) {
            final Sender sender = pool.after(previous);
            if (sender == null || sender.queuedUse >= usedBefore) {
                return false;
            }
            if (sender.queuedUse != sender.lastUsed()) {
                requeue(sender);
            } else {
                missing -= chosen.add(sender) ? sender.window : 0;
                previous = sender;
            }
        }
        return true;
    }

    /** Moves a sender that has been used since it was queued to its true place. */
    private void requeue(final Sender sender) {
        dequeue(sender);
        enqueue(sender);
    }

    private void enqueue(final Sender sender) {
        sender.queuedUse = sender.lastUsed();
        poolOf(sender.identity).add(sender);
        if (!sender.identity.isGateway()) {
            byFirm.get(sender.identity.firm()).add(sender);
        }
    }

    private void dequeue(final Sender sender) {
        poolOf(sender.identity).remove(sender);
        if (!sender.identity.isGateway()) {
            byFirm.get(sender.identity.firm()).remove(sender);
        }
    }

    private SenderPool poolOf(final Sender.Identity identity) {
        return identity.isGateway() ? ofGateways : ofAccounts;
    }
}
