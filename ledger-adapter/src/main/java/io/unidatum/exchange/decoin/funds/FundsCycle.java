package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.custody.withdrawals.OpenItems;
import io.unidatum.exchange.decoin.CrashPoints.FundsStep;
import io.unidatum.exchange.decoin.FundsWork;
import io.unidatum.exchange.decoin.TransferService;
import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.cluster.LedgerBarrier;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * The funds work of one settlement session: it finds, credits and sweeps deposits, and pays and completes withdrawals.
 * All state derives from PostgreSQL, so it can restart at any point. Confined to the settlement thread.
 */
final class FundsCycle implements FundsWork {
    /** Whether any step after the scan has work. Its parameter is the least balance that is swept. */
    static final String OPEN = OpenItems.WITHDRAWALS + """
            \sOR EXISTS (SELECT FROM chain_deposits WHERE state = 'pending')
            OR EXISTS (SELECT FROM settlement_wallets WHERE kind = 'deposit' AND confirmed >= ? AND confirmed > 0)""";

    private final TransferService transfers;
    private final OpenItems open;
    private final ChainScanner scanner;
    private final DepositCredits credits;
    private final DecoinPayouts payouts;
    private final WithdrawalFinalizer ends;
    private final Sweeps sweeps;
    private final BlockTrigger blockTrigger;
    private final ClusterCommands[] commands;
    private volatile long nextHeight = -1;
    private volatile int waiting;
    private volatile String problem;

    FundsCycle(
            final FundsContext context,
            final TransferService transfers,
            final CommandGateway gateway,
            final Executor executor,
            final Executor refunds) {
        final ClusterCommands deposits =
                commands(context, gateway, executor, FundsStep.BEFORE_DEPOSIT, FundsStep.AFTER_DEPOSIT);
        final ClusterCommands failures = commands(context, gateway, refunds, FundsStep.BEFORE_END, FundsStep.AFTER_END);
        final ClusterCommands completions =
                commands(context, gateway, executor, FundsStep.BEFORE_END, FundsStep.AFTER_END);
        commands = new ClusterCommands[] {deposits, failures, completions};
        this.transfers = transfers;
        open = new OpenItems(OPEN, context.pollMs, context.sweepMinimum);
        scanner = new ChainScanner(context, transfers);
        credits = new DepositCredits(context, transfers, open, deposits);
        final LedgerBarrier barrier = new LedgerBarrier(gateway, transfers.database(), context.commandTimeoutMs);
        payouts = new DecoinPayouts(
                context, transfers, open, failures, () -> CompletableFuture.supplyAsync(barrier::await, executor));
        ends = new WithdrawalFinalizer(context, transfers, open, completions);
        sweeps = new Sweeps(context, transfers, open);
        blockTrigger = new BlockTrigger(context, transfers, open);
    }

    private static ClusterCommands commands(
            final FundsContext context,
            final CommandGateway gateway,
            final Executor executor,
            final FundsStep before,
            final FundsStep after) {
        return new ClusterCommands(
                gateway,
                executor,
                context.retryMs,
                context.commandTimeoutMs,
                () -> context.crashPoints.at(before),
                () -> context.crashPoints.at(after));
    }

    @Override
    public int doWork(final long nowMs) throws SQLException {
        int work = scanner.doWork(nowMs);
        work += credits.doWork(nowMs);
        work += payouts.doWork(nowMs);
        work += ends.doWork(nowMs);
        work += sweeps.doWork(nowMs, payouts.fundsAreMissing());
        work += blockTrigger.doWork(nowMs);
        if (work > 0 || problem != null || waiting != payouts.waiting()) {
            nextHeight = scanner.nextHeight();
            waiting = payouts.waiting();
            problem = Stream.of(commands)
                    .map(ClusterCommands::problem)
                    .filter(text -> text != null)
                    .findFirst()
                    .orElse(payouts.reason());
        }
        return work;
    }

    @Override
    public boolean isAtRest() {
        return !open.wereAnyOpen();
    }

    /** Returns the height of the next block to scan; -1 until it is known. Thread safe. */
    long nextHeight() {
        return nextHeight;
    }

    /** The number of withdrawals that could not be paid yet. Any thread may call this. */
    int waiting() {
        return waiting;
    }

    /** Returns the problem to report to operators; null if there is none. Thread safe. */
    String problem() {
        return problem;
    }
}
