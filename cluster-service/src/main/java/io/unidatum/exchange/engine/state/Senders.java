package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.protocol.CommandRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The senders that number their commands, by epoch. The sum of their windows is bounded, separately for gateways, for
 * all accounts and for each firm, so accounts cannot displace a gateway. A new sender evicts only senders that have
 * been idle for longer than a command can be valid.
 */
public final class Senders {
    private static final Comparator<Sender> BY_EPOCH = Comparator.comparingLong(sender -> sender.epoch);
    private static final Comparator<Sender> LEAST_RECENTLY_USED =
            Comparator.<Sender>comparingLong(sender -> sender.lastUsed).thenComparing(BY_EPOCH);

    private final Long2ObjectHashMap<Sender> byEpoch = new Long2ObjectHashMap<>();
    private final SnapshotBarrier barrier;

    Senders(final SnapshotBarrier barrier) {
        this.barrier = barrier;
    }

    /** Returns the sender with an epoch; null if the epoch never existed, was evicted or precedes a restore. */
    public Sender get(final long epoch) {
        return barrier.preserve(byEpoch.get(epoch));
    }

    /**
     * Starts an epoch. It derives from the cluster time, so that a restore from a backup cannot issue it again.
     *
     * @return null, having changed nothing, if there is no room.
     */
    public Sender open(final Sender.Identity identity, final int window, final long now) {
        final List<Sender> kept = sorted();
        final long epoch = kept.isEmpty() ? now : Math.max(now, kept.get(kept.size() - 1).epoch + 1);
        kept.sort(LEAST_RECENTLY_USED);
        final Predicate<Sender> ofFirm = sender -> sender.identity.firm() == identity.firm();
        final Predicate<Sender> ofKind = sender -> sender.identity.isGateway() == identity.isGateway();
        if (!identity.isGateway() && !evictIdle(kept, ofFirm, CommandRules.MAX_FIRM_WINDOW - window, now)
                || !evictIdle(kept, ofKind, EngineLimits.MAX_SENDER_WINDOWS - window, now)) {
            return null;
        }
        byEpoch.clear();
        kept.forEach(this::add);
        final Sender sender = new Sender(epoch, identity, window, now);
        sender.snapshotNumber = barrier.number;
        add(sender);
        return sender;
    }

    public void add(final Sender sender) {
        byEpoch.put(sender.epoch, sender);
    }

    /** Ends an epoch. A snapshot in progress still has the sender, because it holds its own list. */
    public void remove(final Sender sender) {
        byEpoch.remove(sender.epoch);
    }

    public void clear() {
        byEpoch.clear();
    }

    /** Returns a new list of all senders, by ascending epoch. */
    public List<Sender> sorted() {
        final List<Sender> sorted = new ArrayList<>(byEpoch.size());
        byEpoch.values().forEach(sorted::add);
        sorted.sort(BY_EPOCH);
        return sorted;
    }

    /** An upper bound on the number of messages that the senders take in a snapshot. */
    public long itemCount() {
        return sorted().stream().mapToLong(sender -> 1 + sender.span()).sum();
    }

    /** Removes idle senders of one set from the list, until the windows of that set are within the limit. */
    private static boolean evictIdle(
            final List<Sender> senders, final Predicate<Sender> set, final long limit, final long now) {
        final List<Sender> members = senders.stream().filter(set).toList();
        long excess = members.stream().mapToLong(sender -> sender.window).sum() - limit;
        for (final Sender sender : members) {
            if (excess <= 0 || now - sender.lastUsed <= EngineLimits.MAX_VALID_UNTIL_AHEAD_NS) {
                break;
            }
            senders.remove(sender);
            excess -= sender.window;
        }
        return excess <= 0;
    }
}
