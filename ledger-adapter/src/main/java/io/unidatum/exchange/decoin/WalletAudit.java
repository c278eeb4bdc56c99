package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.CrashPoints.SettlementStep;
import io.unidatum.exchange.decoin.ExternalFlows.Inflow;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.FloatStep;
import io.unidatum.exchange.decoin.node.NodeTransaction;
import io.unidatum.exchange.network.NodeException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares on-chain balances with the records, for wallets with no open transfers. Never blocks on the node.
 *
 * <p>A surplus comes from third-party payments, which are looked up and recorded once each. A deficit or an unknown
 * outgoing transfer stops settlement. Wallets of a retired seed are an exception: the seed may have been stolen, so the
 * loss is recorded and draining continues. Anyone can make the node refuse to list a wallet's history. Its balance
 * alone then decides: a surplus is tolerated, but not counted.
 *
 * <p>Before the first post, all wallets must pass, including those with open transfers. The records may come from a
 * backup or a lagging replica, and so lack some of our on-chain transfers. See {@link ExpectedBalances}.
 */
final class WalletAudit {
    private static final Logger LOGGER = LoggerFactory.getLogger(WalletAudit.class);

    private static final int MAX_CONCURRENT_REQUESTS = 32;

    /** After the initial audit, each round checks this many wallets in rotation, in addition to the active ones. */
    private static final int WALLETS_PER_ROUND = 2_048;

    /** Mismatches are tolerated for a few rounds, while a previous process's transfers are looked up by id. */
    private static final int MAX_MISMATCHES = 3;

    /** How long to wait before asking again for a history that the node has refused, unless the surplus changes. */
    private static final long RELIST_MS = TimeUnit.MINUTES.toMillis(10);

    private final SettlementContext context;
    private final DecoinNodeClient client;
    private final ChainGuard guard;
    private final WalletBook book;
    private final ExternalFlows flows;
    private final Map<Wallet, Lookup<Long>> balances = new LinkedHashMap<>();
    private final Map<Wallet, Lookup<Optional<List<NodeTransaction>>>> histories = new LinkedHashMap<>();
    private final Deque<Wallet> waiting = new ArrayDeque<>();
    private final Set<Wallet> suspects = new HashSet<>();
    private final Map<Wallet, Integer> unexplained = new HashMap<>();
    private final Map<Wallet, Long> differing = new HashMap<>();
    private final Map<Wallet, Long> relistAtMs = new HashMap<>();
    private long nextMs;
    private boolean isRoundGood;
    private boolean hasMismatch;
    private boolean completed;

    WalletAudit(
            final SettlementContext context,
            final DecoinNodeClient client,
            final ChainGuard guard,
            final WalletBook book,
            final ExternalFlows flows) {
        this.context = context;
        this.client = client;
        this.guard = guard;
        this.book = book;
        this.flows = flows;
    }

    /** Whether the initial audit of all wallets has passed. */
    boolean isCompleted() {
        return completed;
    }

    /**
     * Runs one step.
     *
     * @throws SQLException if an external flow could not be recorded.
     */
    int doWork(final long nowMs) throws SQLException {
        if (!histories.isEmpty()) {
            return allDone(histories) ? onHistories(nowMs) : 0;
        }
        if (!balances.isEmpty()) {
            return allDone(balances) ? onBalances(nowMs) : 0;
        }
        if (nowMs < nextMs || !guard.isTrusted()) {
            return 0;
        }
        if (waiting.isEmpty()) {
            isRoundGood = true;
            hasMismatch = false;
            waiting.addAll(completed ? nextRound() : book.wallets());
        }
        final ExpectedBalances expected = completed ? null : new ExpectedBalances(book);
        while (balances.size() < MAX_CONCURRENT_REQUESTS && !waiting.isEmpty()) {
            final Wallet wallet = waiting.remove();
            if (wallet.isQuiet()) {
                balances.put(wallet, new Lookup<>(wallet.version(), client.balance(wallet.address())));
            } else if (!completed) {
                begin(wallet, expected);
            }
        }
        scheduleNextRound(nowMs);
        return 1;
    }

    private Set<Wallet> nextRound() {
        final Set<Wallet> round = new LinkedHashSet<>(book.rotate(WALLETS_PER_ROUND));
        round.addAll(book.activeWallets());
        round.addAll(suspects);
        return round;
    }

    /** Requests a wallet's balance, or defers it to the next round if one of its transfers is about to be mined. */
    private void begin(final Wallet wallet, final ExpectedBalances expected) {
        if (expected.isMoving(wallet)) {
            isRoundGood = false;
        } else {
            balances.put(wallet, new Lookup<>(wallet.version(), client.balance(wallet.address())));
        }
    }

    /** Schedules the next round if this was the last group of wallets. */
    private void scheduleNextRound(final long nowMs) {
        if (waiting.isEmpty() && balances.isEmpty() && histories.isEmpty()) {
            completed |= isRoundGood;
            nextMs = hasMismatch ? nowMs : nowMs + (isRoundGood ? context.auditMs : context.retryMs);
        }
    }

    private int onBalances(final long nowMs) {
        final ExpectedBalances expected = completed ? null : new ExpectedBalances(book);
        for (final Map.Entry<Wallet, Lookup<Long>> entry : balances.entrySet()) {
            final Wallet wallet = entry.getKey();
            try {
                final long balance = entry.getValue().response().join();
                if (wallet.version() != entry.getValue().version()) {
                    isRoundGood &= completed;
                    continue;
                }
                final long tolerated = nowMs < relistAtMs.getOrDefault(wallet, 0L) ? wallet.unlisted() : 0;
                if (wallet.isQuiet()
                        ? FloatStep.isWithin(balance, wallet.onChain() + tolerated, wallet.onChain() + tolerated)
                        : expected.explain(wallet, balance)) {
                    suspects.remove(wallet);
                    unexplained.remove(wallet);
                } else if (!wallet.isQuiet() && unexplained.merge(wallet, 1, Integer::sum) < MAX_MISMATCHES) {
                    isRoundGood = false;
                } else {
                    differing.put(wallet, balance);
                    histories.put(wallet, new Lookup<>(wallet.version(), client.history(wallet.address())));
                }
            } catch (final CompletionException ex) {
                isRoundGood = false;
                onBalanceFailure(wallet, DecoinNodeClient.failure(ex));
            }
        }
        balances.clear();
        scheduleNextRound(nowMs);
        return 1;
    }

    /** Handles a failed balance request. The node returns HTTP 500 for an address whose balance is negative. */
    private void onBalanceFailure(final Wallet wallet, final NodeException cause) {
        guard.recheck(wallet.name() + " wallet " + wallet.address() + ": " + cause);
        if (!cause.isOutage()) {
            LOGGER.warn("wallet={} address={} no balance: {}", wallet.name(), wallet.address(), cause.getMessage());
        }
    }

    private int onHistories(final long nowMs) throws SQLException {
        for (final Map.Entry<Wallet, Lookup<Optional<List<NodeTransaction>>>> entry : histories.entrySet()) {
            final Wallet wallet = entry.getKey();
            if (wallet.version() == entry.getValue().version()) {
                try {
                    final Optional<List<NodeTransaction>> history =
                            entry.getValue().response().join();
                    wallet.unlisted(0);
                    if (history.isPresent()) {
                        explain(wallet, history.get());
                    } else {
                        judgeByBalance(wallet, nowMs);
                    }
                } catch (final CompletionException ex) {
                    isRoundGood = false;
                    guard.recheck(String.valueOf(ex.getCause()));
                }
            } else {
                isRoundGood &= completed;
            }
        }
        histories.clear();
        differing.clear();
        scheduleNextRound(nowMs);
        return 1;
    }

    private void explain(final Wallet wallet, final List<NodeTransaction> history) throws SQLException {
        final Map<String, Long> known = flows.known(history);
        final Set<String> deposits = flows.depositAddresses(history);
        final Map<String, NodeTransaction> inflows = new LinkedHashMap<>();
        NodeTransaction theft = null;
        for (final NodeTransaction transaction : history) {
            final long accounted = known.getOrDefault(transaction.id(), 0L);
            if (accounted >= transaction.amount()) {
                // An unsigned transfer can appear in several blocks with the same id.
                known.put(transaction.id(), accounted - transaction.amount());
                continue;
            }
            if (wallet.isOld() && transaction.sender().equals(wallet.address())) {
                theft = transaction;
                continue;
            }
            if (book.isOurs(transaction.sender()) || deposits.contains(transaction.sender())) {
                onMismatch(
                        wallet,
                        " took part in transaction " + transaction.id() + ", which is not in the records:"
                                + " the records are older than the chain, or somebody else has its sender's key");
                return;
            }
            if (transaction.confirmed()) {
                inflows.merge(transaction.id(), transaction, WalletAudit::together);
            }
        }
        if (!inflows.isEmpty()) {
            record(wallet, inflows.values());
        } else if (theft != null && theft.confirmed() && wallet.isQuiet() && wallet.onChain() > differing.get(wallet)) {
            recordLoss(wallet, theft, differing.get(wallet));
        } else if (!wallet.isQuiet() || theft != null && !theft.confirmed()) {
            isRoundGood = false;
        } else {
            onMismatch(
                    wallet,
                    " should hold " + wallet.onChain() + " base units by the records, but the chain says otherwise");
        }
    }

    private void judgeByBalance(final Wallet wallet, final long nowMs) throws SQLException {
        final long balance = differing.get(wallet);
        final long least = new ExpectedBalances(book).least(wallet);
        if (FloatStep.isWithin(balance, least, Long.MAX_VALUE)) {
            wallet.unlisted(Math.max(0, balance - least));
            relistAtMs.put(wallet, nowMs + RELIST_MS);
            suspects.remove(wallet);
            unexplained.remove(wallet);
            LOGGER.warn(
                    "wallet={} address={} surplus={} is not counted: the node does not list the wallet's transfers",
                    wallet.name(),
                    wallet.address(),
                    wallet.unlisted());
        } else if (!wallet.isQuiet()) {
            isRoundGood = false;
        } else if (wallet.isOld()) {
            final String id = "unlisted-" + wallet.id();
            recordLoss(wallet, new NodeTransaction(id, wallet.address(), "", 0, true, guard.nodeHeight()), balance);
        } else {
            onMismatch(
                    wallet,
                    " has less than the " + least + " base units in the records, and the node does not list its"
                            + " transfers: the records are older than the chain, or somebody else has its key");
        }
    }

    private static NodeTransaction together(final NodeTransaction one, final NodeTransaction other) {
        return new NodeTransaction(
                one.id(),
                one.sender(),
                one.recipient(),
                one.amount() + other.amount(),
                true,
                Math.max(one.height(), other.height()));
    }

    /** Records inflows. Unsigned ones are minted, and count as funds only in development. */
    private void record(final Wallet wallet, final Collection<NodeTransaction> transactions) throws SQLException {
        final List<Inflow> inflows = transactions.stream()
                .map(transaction -> new Inflow(transaction, transaction.isSigned() || context.developmentFunding))
                .toList();
        long confirmed = wallet.confirmed();
        for (final Inflow inflow : inflows) {
            LOGGER.info("wallet={} received {}", wallet.name(), inflow);
            confirmed += inflow.counts() ? inflow.transaction().amount() : 0;
        }
        context.crashPoints.at(SettlementStep.BEFORE_FLOW_COMMIT);
        flows.record(wallet, inflows, confirmed);
        context.crashPoints.at(SettlementStep.AFTER_FLOW_COMMIT);
        wallet.confirmed(confirmed);
        inflows.stream()
                .filter(inflow -> !inflow.counts())
                .forEach(inflow -> wallet.addSetAside(inflow.transaction().amount()));
    }

    /** Records and logs a theft from a retired wallet. Settlement continues with the remaining funds. */
    private void recordLoss(final Wallet wallet, final NodeTransaction theft, final long balance) throws SQLException {
        final long left = Math.min(wallet.confirmed(), balance);
        final long loss = wallet.confirmed() - left;
        // Any further missing amount came out of the minted funds that were set aside.
        final long lossAside = wallet.onChain() - balance - loss;
        LOGGER.error(
                "wallet={} address={} has lost {} base units by transaction {}, which the exchange has not made",
                wallet.name(),
                wallet.address(),
                loss,
                theft.id());
        flows.record(
                wallet,
                Stream.of(outflow(theft, loss, true), outflow(theft, lossAside, false))
                        .filter(flow -> flow.transaction().amount() != 0)
                        .toList(),
                left);
        wallet.confirmed(left);
        wallet.addSetAside(-lossAside);
    }

    private static Inflow outflow(final NodeTransaction theft, final long amount, final boolean counts) {
        return new Inflow(
                new NodeTransaction(theft.id(), theft.sender(), theft.recipient(), -amount, true, theft.height()),
                counts);
    }

    /** Stops settlement on a second consecutive mismatch. The chain is verified in between, to rule out a node swap. */
    private void onMismatch(final Wallet wallet, final String of) {
        final String what = wallet.name() + " wallet " + wallet.address() + of;
        if (suspects.add(wallet)) {
            guard.recheck(what);
            hasMismatch = true;
            isRoundGood = false;
        } else {
            guard.stop(what);
        }
    }

    private static boolean allDone(final Map<Wallet, ? extends Lookup<?>> lookups) {
        return lookups.values().stream().allMatch(lookup -> lookup.response().isDone());
    }

    /** A request for a wallet, with the wallet's version at the time it was sent. */
    private record Lookup<T>(long version, CompletableFuture<T> response) {}
}
