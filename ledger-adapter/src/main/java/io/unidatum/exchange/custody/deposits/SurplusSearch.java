package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Finds out whether transactions that are set aside have paid a deposit address. Anyone can have a transaction set
 * aside, for example with a trace that times out, so only a balance that the records do not explain concerns the
 * operators. One search compares every deposit address, and covers all transactions that were set aside before it.
 *
 * <p>Its position outlives a session, or a flaky node would keep restarting it. A new process searches again. Not
 * thread safe.
 */
public final class SurplusSearch {
    private static final String ALERT_SUBJECT = "surplus search";
    private static final int PAGE = 32;

    /** Most transactions are resolved by their first retries, and need no search. */
    private static final int GRACE_ROUNDS = 3;

    /** Third parties can cause searches, so there are pauses between them and between their pages. */
    private static final int ROUNDS_BETWEEN_SEARCHES = 30;

    private static final int PAUSE_PER_WORK = 4;

    private static final String NEWEST = """
            SELECT max(seen_at) FROM network_doubts
            WHERE network = ? AND dismissed_by IS NULL AND seen_at < clock_timestamp() - ? * interval '1 ms'""";
    private static final String ADDRESSES = """
            SELECT account_id, address, EXISTS (SELECT FROM network_flows f
              WHERE f.network = a.network AND f.deposit_address = a.address AND f.block_height >=
                (SELECT min(block_height) FROM network_doubts d WHERE d.network = a.network AND dismissed_by IS NULL))
            FROM network_addresses a WHERE network = ? AND account_id > ? ORDER BY account_id LIMIT ?""";
    private static final String STALEST_ITEM = """
            SELECT account_id, asset FROM held_items
            WHERE network = ? AND kind = 'block' AND asset = ANY (?)
              AND checked_at < clock_timestamp() - ? * interval '1 ms'
            ORDER BY checked_at LIMIT 1""";

    /** Reconciliation cannot checkpoint a block that may still change, so transactions must not stay open for ever. */
    private static final String DISMISS = """
            UPDATE network_doubts d SET dismissed_by = 'exchange'
            WHERE network = ? AND dismissed_by IS NULL AND seen_at <= ?
              AND seen_at < clock_timestamp() - interval '1 day' AND NOT EXISTS (SELECT FROM held_items h
                WHERE h.network = d.network AND h.kind = 'block' AND h.state <> 'rejected')""";

    /** The last complete search covers the transactions that were set aside until this time. */
    private OffsetDateTime searched;

    /** The same for the search that is running; null between searches. */
    private OffsetDateTime searching;

    /** Whether the running search has left out an asset, so that it cannot justify dismissing a transaction. */
    private boolean isPartial;

    private long lastAccount;
    private long nextMs = Long.MIN_VALUE;
    private long nextSearchMs = Long.MIN_VALUE;

    /** A deposit address. {@code mayBeSwept} is true if a sweep may have removed its surplus from its balance. */
    private record Address(long account, String address, boolean mayBeSwept) {
        static Address read(final ResultSet row) throws SQLException {
            return new Address(row.getLong(1), row.getString(2), row.getBoolean(3));
        }
    }

    private record Item(long account, String asset) {
        static Item read(final ResultSet row) throws SQLException {
            return new Item(row.getLong(1), row.getString(2));
        }
    }

    /** Runs one step. The chain must have been scanned up to the tip. */
    public void doWork(final NetworkSession session, final Head head) throws SQLException {
        final long beganMs = nowMs();
        if (beganMs < nextMs) {
            return;
        }
        nextMs = beganMs + session.context().retryMs;
        try {
            if (search(session, head)) {
                nextMs = nowMs() + PAUSE_PER_WORK * (nowMs() - beganMs);
            }
            recheck(session, head);
            session.alerts().clear(ALERT_SUBJECT);
        } catch (final NodeException ex) {
            nextMs = nowMs() + session.context().roundMs;
            session.waits(ALERT_SUBJECT, "balances are not compared with the records yet: " + ex.getMessage());
        }
    }

    /** Returns true if it has compared a page, and more follow. */
    private boolean search(final NetworkSession session, final Head head) throws SQLException, NodeException {
        final long roundMs = session.context().roundMs;
        final OffsetDateTime newest = session.peek(NEWEST, SurplusSearch::time, GRACE_ROUNDS * roundMs)
                .get(0);
        if (newest == null) {
            searching = null;
            return false;
        }
        if (searching == null && nowMs() >= nextSearchMs && (searched == null || newest.isAfter(searched))) {
            searching = newest;
            lastAccount = 0;
            isPartial = false;
        }
        if (searching == null) {
            session.change(DISMISS, searched);
            return false;
        }
        final List<Address> page = session.list(ADDRESSES, Address::read, lastAccount, PAGE);
        if (page.isEmpty()) {
            searched = isPartial ? searched : searching;
            searching = null;
            nextSearchMs = nowMs() + ROUNDS_BETWEEN_SEARCHES * roundMs;
            return false;
        }
        final List<NetworkAsset> assets = session.usableAssets();
        isPartial |= assets.size() < session.settings().assets().size();
        for (final NetworkAsset asset : assets) {
            if (!compare(session, page, asset, head)) {
                return false;
            }
        }
        lastAccount = page.get(page.size() - 1).account();
        return true;
    }

    /** Compares one held or rejected address again, since a retry may have explained its surplus. */
    private static void recheck(final NetworkSession session, final Head head) throws SQLException, NodeException {
        final String[] listed =
                session.usableAssets().stream().map(NetworkAsset::asset).toArray(String[]::new);
        for (final Item item : session.peek(STALEST_ITEM, Item::read, listed, session.context().roundMs)) {
            final String address = session.own().deposit(Math.toIntExact(item.account()));
            final NetworkAsset asset = session.settings().asset(item.asset());
            compare(session, List.of(new Address(item.account(), address, true)), asset, head);
        }
    }

    /** Returns false if the records of an address are not complete yet. */
    private static boolean compare(
            final NetworkSession session, final List<Address> page, final NetworkAsset asset, final Head head)
            throws SQLException, NodeException {
        final List<String> addresses = page.stream().map(Address::address).toList();
        final Map<String, BigInteger> balances = session.nodes().lowestBalances(addresses, asset, head.height());
        for (final Address address : page) {
            final long account = address.account();
            final BigInteger balance = balances.get(address.address());
            if (address.mayBeSwept() || amount(asset, balance) >= asset.minimumAmount()) {
                if (AddressHistory.isIncomplete(session, account)) {
                    return false;
                }
                final BigInteger surplus = AddressHistory.surplus(session, account, asset, head.height(), balance);
                HeldSurpluses.record(session, account, asset, amount(asset, surplus));
            }
        }
        return true;
    }

    private static long amount(final NetworkAsset asset, final BigInteger units) {
        return asset.amount(units).orElse(Long.MAX_VALUE);
    }

    private static OffsetDateTime time(final ResultSet row) throws SQLException {
        return row.getObject(1, OffsetDateTime.class);
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
