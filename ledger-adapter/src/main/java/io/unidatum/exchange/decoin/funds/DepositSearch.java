package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.decoin.TransferService;
import io.unidatum.exchange.decoin.funds.SearchRecords.Address;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.FloatStep;
import io.unidatum.exchange.decoin.node.NodeTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the deposits in blocks that the node does not serve. It compares every deposit address's balance with the
 * records, which is cheap, and reads the histories of those that differ. The node scans its whole chain for a history,
 * so these are read one at a time. One search covers all blocks before it. Never blocks on the node.
 *
 * <p>Anyone can cause such a block, so it is not a held item. Operators hear only of an address whose history is
 * refused too, and that has gained at least {@code SWEEP_MINIMUM}: see {@link UnlistedDeposits}.
 */
final class DepositSearch {
    private static final Logger LOGGER = LoggerFactory.getLogger(DepositSearch.class);
    private static final int PAGE = 32;

    /** After this many attempts an address is skipped, so that it does not delay the others. The search is repeated. */
    private static final int MAX_FAILURES = 5;

    private final FundsContext context;
    private final TransferService transfers;
    private final ScanRecords deposits;
    private final SearchRecords records;
    private final UnlistedDeposits unlisted;
    private final Map<Address, CompletableFuture<Long>> balances = new LinkedHashMap<>();

    /** The accounts whose histories are to be read, at most a page. */
    private final Deque<Long> suspects = new ArrayDeque<>();

    private Inquiry inquiry;
    private int failures;
    private boolean mayBeDue = true;
    private boolean isIncomplete;

    /** The unserved block for which the search runs; null between searches. */
    private Long height;

    private long nextAccount;
    private long nextMs;

    /** The requests about one address. {@code tip} is read after the balance, so no later block is part of that. */
    private record Inquiry(
            Address before,
            CompletableFuture<Optional<List<NodeTransaction>>> history,
            CompletableFuture<Long> balance,
            CompletableFuture<Long> tip) {
        /** Until the scan has passed the tip, a surplus may be a deposit that it is about to find. */
        boolean isReady(final long scanHeight) {
            return history.isDone() && tip.isDone() && (tip.isCompletedExceptionally() || tip.join() < scanHeight);
        }
    }

    DepositSearch(final FundsContext context, final TransferService transfers, final ScanRecords deposits) {
        this.context = context;
        this.transfers = transfers;
        this.deposits = deposits;
        records = new SearchRecords(transfers.chain());
        unlisted = new UnlistedDeposits(transfers.chain());
    }

    /** Schedules a search, in the transaction that moves the scan past the block. */
    void onUnserved(final Connection connection, final long blockHeight) throws SQLException {
        LOGGER.warn("block={} is not served by the node: its deposits are searched by address", blockHeight);
        records.markUnserved(connection, blockHeight);
        mayBeDue = true;
    }

    /** Drops the requests in flight, which are repeated once the node is trusted again. */
    void discardResponses() {
        balances.clear();
        inquiry = null;
    }

    /** Runs one step. The scanner finds the deposits from {@code scanHeight} on. */
    int doWork(final long scanHeight, final long nowMs) throws SQLException {
        if (inquiry != null) {
            return inquiry.isReady(scanHeight) ? onHistory(scanHeight, nowMs) : 0;
        }
        if (!balances.isEmpty()) {
            return balances.values().stream().allMatch(CompletableFuture::isDone) ? onBalances() : 0;
        }
        if (nowMs < nextMs) {
            return 0;
        }
        if (!suspects.isEmpty()) {
            return requestHistory();
        }
        if (height == null && mayBeDue) {
            mayBeDue = false;
            height = transfers.database().byIndex(records::unserved);
            nextAccount = 0;
            isIncomplete = false;
        }
        return height == null ? 0 : requestBalances();
    }

    private int requestBalances() throws SQLException {
        for (final Address address : addresses(nextAccount, PAGE)) {
            balances.put(address, transfers.node().balance(address.address()));
        }
        if (balances.isEmpty()) {
            if (isIncomplete) {
                mayBeDue = true;
            } else {
                transfers.database().change(connection -> records.markSearched(connection, height));
            }
            height = null;
        }
        return 1;
    }

    /** A sweep could hide a deposit of the same amount, so a balance counts only if the records stood still. */
    private int onBalances() throws SQLException {
        final Set<Address> now = Set.copyOf(addresses(nextAccount, PAGE));
        balances.forEach((address, balance) -> {
            if (balance.isCompletedExceptionally()
                    || balance.join() != address.balance()
                    || address.isSending()
                    || !now.contains(address)) {
                suspects.add(address.account());
            }
            nextAccount = address.account() + 1;
        });
        balances.clear();
        return 1;
    }

    private int requestHistory() throws SQLException {
        final Optional<Address> address = address(suspects.element());
        if (address.isEmpty()) {
            suspects.remove();
        } else {
            final DecoinNodeClient node = transfers.node();
            final String text = address.get().address();
            final long knownHeight = transfers.nodeHeight();
            final CompletableFuture<Long> balance = node.balance(text);
            final CompletableFuture<Long> tip = balance.thenCompose(units -> node.height(knownHeight));
            inquiry = new Inquiry(address.get(), node.history(text), balance, tip);
        }
        return 1;
    }

    private int onHistory(final long scanHeight, final long nowMs) throws SQLException {
        final Inquiry done = inquiry;
        inquiry = null;
        final Address address = done.before();
        final Optional<List<NodeTransaction>> history =
                done.history().exceptionally(failure -> Optional.empty()).join();
        if (history.isPresent()) {
            record(address, history.get(), scanHeight);
        } else if (done.history().isCompletedExceptionally() || !judgeByBalance(done)) {
            nextMs = nowMs + context.retryMs;
            if (++failures < MAX_FAILURES) {
                return 1;
            }
            LOGGER.warn("account={} address={} is left to the next search", address.account(), address.address());
            isIncomplete = true;
        }
        failures = 0;
        suspects.remove();
        return 1;
    }

    /** Returns false if the balance must be read again. */
    private boolean judgeByBalance(final Inquiry done) throws SQLException {
        final Address address = done.before();
        if (done.tip().isCompletedExceptionally() || address.isSending()) {
            return false;
        }
        final long tip = done.tip().join();
        transfers.database().change(connection -> unlisted.restore(connection, tip));
        if (!address(address.account()).equals(Optional.of(address))) {
            return false;
        }
        final long balance = done.balance().join();
        final long surplus = balance - FloatStep.of(balance) - address.balance();
        if (surplus >= context.sweepMinimum) {
            transfers.database().change(connection -> unlisted.hold(connection, address, surplus, tip));
        }
        return true;
    }

    /** Records all deposits that the scan has passed. Those that it has recorded itself are not changed by this. */
    private void record(final Address address, final List<NodeTransaction> history, final long scanHeight)
            throws SQLException {
        final List<NodeTransaction> passed = history.stream()
                .filter(each -> each.confirmed() && each.height() < scanHeight)
                .filter(each -> each.recipient().equals(address.address()))
                // PostgreSQL rejects NUL. A block with such a sender is held when it is scanned.
                .filter(each -> each.sender().indexOf(0) < 0)
                .sorted(Comparator.comparingLong(NodeTransaction::height))
                .toList();
        transfers.database().change(connection -> deposits.record(connection, deposits.find(connection, passed)));
    }

    private Optional<Address> address(final long account) throws SQLException {
        return addresses(account, 1).stream()
                .filter(each -> each.account() == account)
                .findFirst();
    }

    private List<Address> addresses(final long firstAccount, final int limit) throws SQLException {
        return transfers.database().byIndex(connection -> records.addresses(connection, firstAccount, limit));
    }
}
