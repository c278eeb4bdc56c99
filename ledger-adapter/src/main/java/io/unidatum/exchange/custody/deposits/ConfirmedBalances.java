package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.Nodes;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import java.math.BigInteger;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the balance of a deposit's address after a confirmed block that includes the deposit. Nodes without an archive
 * may have dropped a block's state by the time that it is confirmed, so the balance is also read early, at the head,
 * and used once that block is confirmed. Early readings outlive a session, or a flaky node would keep restarting the
 * wait. Not thread safe.
 */
public final class ConfirmedBalances {
    private static final Logger LOGGER = LoggerFactory.getLogger(ConfirmedBalances.class);
    private static final int MAX_READINGS = 10_000;
    private static final int MAX_PER_STEP = 8;

    private final NetworkSettings settings;
    private final Nodes nodes;

    /** Early readings by deposit id, oldest first. */
    private final Map<String, Reading> readings = new LinkedHashMap<>();

    /** The lowest balance that any node reports as of the block at {@code height}. */
    record Balance(long height, BigInteger units) {}

    /**
     * A balance read before its block was confirmed. {@code isAwaited} is true if the nodes have pruned the state of
     * confirmed blocks, so that the deposit must wait for this reading's block to be confirmed.
     */
    private record Reading(Balance balance, String blockHash, boolean isAwaited) {}

    public ConfirmedBalances(final NetworkSettings settings, final Nodes nodes) {
        this.settings = settings;
        this.nodes = nodes;
    }

    /** Takes early readings for deposits that need more blocks. */
    void prepare(final List<OpenDeposit> unconfirmed, final Head head) {
        final List<OpenDeposit> unread = unconfirmed.stream()
                .filter(deposit -> !readings.containsKey(deposit.id()))
                .limit(MAX_PER_STEP)
                .toList();
        try {
            for (final OpenDeposit deposit : unread) {
                readEarly(deposit, head, false);
            }
        } catch (final NodeException ex) {
            // The deposit is held with this reason if the nodes still fail when it is due.
            LOGGER.debug("event=balance_unread network={} message=\"{}\"", settings.name(), ex.getMessage());
        }
    }

    /** Returns the confirmed balance; empty while an early reading awaits confirmation. */
    Optional<Balance> confirmed(final OpenDeposit deposit, final Head head) throws NodeException {
        final NetworkAsset asset = asset(deposit);
        final long confirmed = settings.confirmations(asset).confirmedHeight(head, deposit.amountIn(asset));
        final Reading early = readings.get(deposit.id());
        final boolean isPending = early != null && early.balance().height() > confirmed;
        if (isPending && early.isAwaited()) {
            return Optional.empty();
        }
        // Prefer the balance at the deposit's own block, which excludes later deposits. A held deposit is rechecked at
        // a later block, because the balance may have changed.
        Optional<Balance> balance = deposit.hold() == null ? ifKept(deposit, deposit.height()) : Optional.empty();
        if (balance.isEmpty() && early != null && !isPending && isValid(early, deposit)) {
            balance = Optional.of(early.balance());
        }
        if (balance.isEmpty()) {
            balance = ifKept(deposit, confirmed);
        }
        if (balance.isEmpty() && isPending) {
            readings.put(deposit.id(), new Reading(early.balance(), early.blockHash(), true));
        } else if (balance.isEmpty()) {
            readEarly(deposit, head, true);
        }
        return balance;
    }

    Balance at(final OpenDeposit deposit, final long height) throws NodeException {
        return new Balance(height, Collections.min(nodes.balances(deposit.address(), asset(deposit), height)));
    }

    void forget(final OpenDeposit deposit) {
        readings.remove(deposit.id());
    }

    private Optional<Balance> ifKept(final OpenDeposit deposit, final long height) throws NodeException {
        try {
            return Optional.of(at(deposit, height));
        } catch (final NodeException ex) {
            // Nodes report pruned state in many ways, including HTTP errors and empty results, so only timeouts and
            // rate limits are treated as failures.
            if (ex.kind() == NodeException.Kind.TIMEOUT || ex.kind() == NodeException.Kind.RATE_LIMITED) {
                throw ex;
            }
            return Optional.empty();
        }
    }

    private void readEarly(final OpenDeposit deposit, final Head head, final boolean isAwaited) throws NodeException {
        final Reading reading = new Reading(at(deposit, head.height()), head.hash(), isAwaited);
        if (isValid(reading, deposit)) {
            readings.put(deposit.id(), reading);
        }
        if (readings.size() > MAX_READINGS) {
            readings.remove(readings.keySet().iterator().next());
        }
    }

    /** A reorg can replace the reading's block, or move the deposit to a later one. */
    private boolean isValid(final Reading reading, final OpenDeposit deposit) throws NodeException {
        final long height = reading.balance().height();
        return height >= deposit.height() && nodes.hash(height).equals(Optional.of(reading.blockHash()));
    }

    private NetworkAsset asset(final OpenDeposit deposit) {
        return settings.asset(deposit.arrival().asset());
    }
}
