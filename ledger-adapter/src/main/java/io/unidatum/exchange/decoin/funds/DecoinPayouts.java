package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.custody.payments.WaitReason;
import io.unidatum.exchange.custody.withdrawals.OpenItems;
import io.unidatum.exchange.custody.withdrawals.WithdrawalClaims;
import io.unidatum.exchange.decoin.TransferService;
import io.unidatum.exchange.decoin.TransferService.Payout;
import io.unidatum.exchange.decoin.node.DecoinAddress;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.cluster.LedgerBarrier;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.network.address.Destination;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pays the payable DEC withdrawals that have no open or confirmed transfer. Withdrawals that are stopped or go to
 * unusable addresses are failed, and those that cannot be paid yet are retried.
 */
final class DecoinPayouts {
    private static final Logger LOGGER = LoggerFactory.getLogger(DecoinPayouts.class);
    private static final int PAGE = 64;
    private static final long LOOKUP_POLL_MS = 5;
    static final String UNPAID = """
            SELECT withdrawal_id, account_id, address, amount, fee, wait_reason, held_state,
              (SELECT p.attempts FROM withdrawal_payouts p WHERE p.withdrawal_id = w.withdrawal_id), stop_reason,
              obstacles = '{}'
            FROM open_withdrawals w
            WHERE asset = 'DEC' AND withdrawal_id > ? AND payer = 'adapter' AND NOT is_signed
              AND CASE WHEN stop_reason IS NULL THEN check_state = 'accepted' ELSE may_be_paid END
            ORDER BY withdrawal_id LIMIT\s""" + PAGE;

    private final FundsContext context;
    private final TransferService transfers;
    private final OpenItems open;
    private final ClusterCommands commands;
    private final PayoutHistory history;
    private final RefusedPayouts refused;
    private final Supplier<CompletableFuture<Boolean>> barrier;
    /** The barriers of the withdrawals that the chain has shown to be unpaid. Each is good for one round. */
    private final Map<Long, CompletableFuture<Boolean>> cleared = new HashMap<>();

    private final Set<Long> readyInRound = new HashSet<>();

    private long nextMs;
    private long after;
    private int waitingInRound;
    private String reasonInRound;
    private boolean isLookupPending;
    private int waiting;
    private long waitingSinceMs = Long.MAX_VALUE;
    private String reason;

    /**
     * Creates the payer.
     *
     * @param barrier starts a {@link LedgerBarrier} on another thread, because settlement must not wait for it.
     */
    DecoinPayouts(
            final FundsContext context,
            final TransferService transfers,
            final OpenItems open,
            final ClusterCommands commands,
            final Supplier<CompletableFuture<Boolean>> barrier) {
        this.context = context;
        this.transfers = transfers;
        this.open = open;
        this.commands = commands;
        this.barrier = barrier;
        history = new PayoutHistory(context, transfers);
        refused = new RefusedPayouts(transfers, context.retryMs);
    }

    /** Returns the number of withdrawals that could not be paid in the last round. */
    int waiting() {
        return waiting;
    }

    /** Returns the reason for a long delay, for operators; null if no withdrawal has waited that long. */
    String reason() {
        return reason;
    }

    /** Whether any withdrawal is waiting, in which case sweeps should include small deposits. */
    boolean fundsAreMissing() {
        return waiting > 0;
    }

    int doWork(final long nowMs) throws SQLException {
        int work = commands.collect(DecoinPayouts::onOutcome);
        if (!transfers.isTrusted()) {
            history.forget();
            cleared.clear();
            return work;
        }
        if (nowMs < nextMs || nowMs < transfers.notBeforeMs()) {
            return work;
        }
        final List<Withdrawal> unpaid = open.list(transfers.database(), nowMs, this::unpaid);
        if (unpaid.isEmpty()) {
            commands.problem(null);
        }
        for (final Withdrawal withdrawal : unpaid) {
            work += pay(withdrawal, nowMs);
        }
        if (unpaid.size() == PAGE) {
            after = unpaid.get(PAGE - 1).id();
        } else {
            after = 0;
            cleared.keySet().retainAll(readyInRound);
            readyInRound.clear();
            nextMs = nowMs + (isLookupPending ? LOOKUP_POLL_MS : context.pollMs);
            isLookupPending = false;
            waiting = waitingInRound;
            waitingSinceMs = waiting == 0 ? Long.MAX_VALUE : Math.min(waitingSinceMs, nowMs);
            reason = nowMs - waitingSinceMs > context.timeoutMs ? reasonInRound : null;
            waitingInRound = 0;
            reasonInRound = null;
        }
        return work;
    }

    private int pay(final Withdrawal withdrawal, final long nowMs) throws SQLException {
        if (!DecoinAddress.isValid(withdrawal.address())) {
            return fail(withdrawal, "not a DeCoin address: DEC or DECMS and 40 hex digits, lower case", nowMs);
        }
        if (transfers.isWallet(withdrawal.address())) {
            return fail(withdrawal, "the address is a wallet of the exchange itself", nowMs);
        }
        final Optional<String> hazard = Destination.hazard(withdrawal.address(), List.of());
        if (hazard.isPresent()) {
            return fail(withdrawal, hazard.get(), nowMs);
        }
        final Optional<String> awaited = withdrawal.attempts() == 0
                ? Optional.empty()
                : refused.supersede(withdrawal.id(), withdrawal.account(), withdrawal.amount());
        if (awaited.isPresent()) {
            return await(
                    withdrawal,
                    WaitReason.REFUND,
                    "the refused transfer of withdrawal " + withdrawal.id() + " stays valid until " + awaited.get());
        }
        if (withdrawal.stopReason() != null) {
            return isClear(withdrawal, nowMs)
                    ? fail(withdrawal, withdrawal.stopReason(), nowMs)
                    : await(
                            withdrawal,
                            WaitReason.REFUND,
                            "withdrawal " + withdrawal.id()
                                    + " is not refunded until the chain shows that it was not paid");
        }
        if (!withdrawal.isPayable()) {
            return 0;
        }
        if (withdrawal.isRefusedForGood() && !refused.isRetryDue(withdrawal.item())) {
            return 0;
        }
        final long networkFee = Math.min(context.networkFee, withdrawal.fee());
        final OptionalInt payer = transfers.payer(withdrawal.account(), withdrawal.amount() + networkFee);
        if (transfers.roomForOne() < withdrawal.amount()) {
            return await(
                    withdrawal,
                    WaitReason.NETWORK,
                    "withdrawal " + withdrawal.id() + " of " + Decimal8.format(withdrawal.amount())
                            + " DEC waits until a block of the node has room for it; if that never happens, raise the "
                            + "stake of the node's validator");
        }
        if (payer.isEmpty()) {
            return await(
                    withdrawal,
                    WaitReason.FUNDS,
                    "withdrawal " + withdrawal.id() + " of " + Decimal8.format(withdrawal.amount())
                            + " DEC waits until a wallet's confirmed balance covers it");
        }
        if (!tryClaim(withdrawal, nowMs)) {
            return 0;
        }
        if (withdrawal.isRefusedForGood()) {
            refused.hold(withdrawal.item());
        }
        transfers.pay(
                new Payout(
                        withdrawal.id(), withdrawal.account(), withdrawal.address(), withdrawal.amount(), networkFee),
                payer.getAsInt());
        LOGGER.info(
                "withdrawal={} account={} amount={} address={} wallet={} is paid",
                withdrawal.id(),
                withdrawal.account(),
                withdrawal.amount(),
                withdrawal.address(),
                payer.getAsInt());
        return 1;
    }

    /** Asks the chain, then waits for the ledger, and then claims the withdrawal. Each step takes a call of its own. */
    private boolean tryClaim(final Withdrawal withdrawal, final long nowMs) throws SQLException {
        final long id = withdrawal.id();
        readyInRound.add(id);
        if (!cleared.containsKey(id)) {
            if (cleared.size() >= PAGE || !isClear(withdrawal, nowMs)) {
                return false;
            }
            cleared.put(id, barrier.get());
        }
        if (!cleared.get(id).isDone()) {
            isLookupPending = true;
            return false;
        }
        return cleared.remove(id).join()
                && transfers.database().byIndex(connection -> WithdrawalClaims.forAdapter(connection, id));
    }

    /** Whether the chain shows that the withdrawal is unpaid. Operators cannot override this check. */
    private boolean isClear(final Withdrawal withdrawal, final long nowMs) throws SQLException {
        if (history.isClear(withdrawal.id(), withdrawal.address(), nowMs)) {
            return !withdrawal.is(HeldItem.State.HELD)
                    || withdrawal.isRefusedForGood()
                    || transfers.database().transact(connection -> HeldItems.clear(connection, withdrawal.item()));
        }
        final Optional<String> doubt = history.doubt(withdrawal.address());
        if (doubt.isEmpty()) {
            isLookupPending = true;
        } else if (withdrawal.hold() == null || withdrawal.is(HeldItem.State.RELEASED)) {
            transfers.database().transact(connection -> {
                HeldItems.reopen(connection, withdrawal.item());
                HeldItems.hold(connection, withdrawal.item(), HeldItem.HISTORY_UNKNOWN, doubt.get());
                return null;
            });
            if (withdrawal.is(HeldItem.State.RELEASED)) {
                history.retry(withdrawal.address(), nowMs);
            }
        }
        return false;
    }

    private int await(final Withdrawal withdrawal, final WaitReason shown, final String why) throws SQLException {
        if (!shown.text().equals(withdrawal.waitReason())) {
            shown.record(transfers.database(), withdrawal.id());
        }
        waitingInRound++;
        reasonInRound = reasonInRound == null ? why : reasonInRound;
        return 0;
    }

    private int fail(final Withdrawal withdrawal, final String why, final long nowMs) {
        return commands.send(
                String.valueOf(withdrawal.id()),
                AdapterCommands.failWithdrawal(withdrawal.account(), withdrawal.id(), why),
                RequestId.derived("fail-withdrawal", String.valueOf(withdrawal.id())),
                nowMs);
    }

    private static void onOutcome(final String id, final CommandResult result) {
        LOGGER.warn("withdrawal={} account={} ended as failed: {}", id, result.account(), result.rejectReason());
    }

    private List<Withdrawal> unpaid(final Connection connection) throws SQLException {

        return Sql.list(
                connection,
                UNPAID,
                row -> new Withdrawal(
                        row.getLong(1),
                        row.getLong(2),
                        row.getString(3),
                        row.getLong(4),
                        row.getLong(5),
                        row.getString(6),
                        row.getString(7),
                        row.getInt(8),
                        row.getString(9),
                        row.getBoolean(10)),
                after);
    }

    private record Withdrawal(
            long id,
            long account,
            String address,
            long amount,
            long fee,
            String waitReason,
            String hold,
            int attempts,
            String stopReason,
            boolean isPayable) {
        boolean isRefusedForGood() {
            return RefusedPayouts.isRefusedForGood(attempts);
        }

        boolean is(final HeldItem.State state) {
            return state.text().equals(hold);
        }

        HeldItem item() {
            return HeldItem.withdrawal(id, "decoin", account, "DEC", amount);
        }
    }
}
