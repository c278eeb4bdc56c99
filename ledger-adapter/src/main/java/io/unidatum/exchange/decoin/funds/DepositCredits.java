package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.custody.withdrawals.OpenItems;
import io.unidatum.exchange.decoin.TransferService;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.cluster.DepositLookup;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Credits DeCoin deposits that have enough confirmations. Each command carries the transaction id, which the cluster
 * never credits twice, so it is resent until the credit appears in the ledger. A netting window then marks the deposit
 * as credited. Deposits that the cluster rejects permanently become unclaimed, and those not covered by their address's
 * balance are held. {@link UnlistedDeposits} wait for a decision.
 */
final class DepositCredits {
    private static final Logger LOGGER = LoggerFactory.getLogger(DepositCredits.class);
    static final String DUE = """
            SELECT d.tx_id, d.account_id, d.amount, a.asset_id, d.address, h.state
            FROM chain_deposits d JOIN chain_scan s USING (chain) JOIN assets a ON a.name = 'DEC'
              LEFT JOIN held_items h ON h.kind = 'deposit' AND h.item = d.tx_id
            WHERE d.state = 'pending' AND d.chain = ? AND s.next_height - d.block_height >= ?
              AND NOT EXISTS (SELECT FROM deposits l WHERE l.deposit_id = decode(d.tx_id, 'hex')) AND %s
              AND (NOT starts_with(d.tx_id, '%s') OR h.state <> 'held')
            ORDER BY CASE h.state WHEN 'held' THEN h.checked_at END NULLS FIRST, d.block_height, d.tx_id
            LIMIT 64""".formatted(HeldItems.IS_DUE, HeldItem.UNLISTED_PREFIX);
    /** Rejections that a retry cannot resolve. */
    private static final Set<RejectReason> FINAL =
            EnumSet.of(RejectReason.UNKNOWN_ACCOUNT, RejectReason.RESERVED_ACCOUNT, RejectReason.BALANCE_OVERFLOW);

    private final FundsContext context;
    private final TransferService transfers;
    private final OpenItems open;
    private final ClusterCommands commands;
    private final DepositCover cover;
    private final Map<String, String> unclaimed = new LinkedHashMap<>();
    private long nextMs;

    DepositCredits(
            final FundsContext context,
            final TransferService transfers,
            final OpenItems open,
            final ClusterCommands commands) {
        this.context = context;
        this.transfers = transfers;
        this.open = open;
        this.commands = commands;
        cover = new DepositCover(transfers);
    }

    int doWork(final long nowMs) throws SQLException {
        int work = commands.collect(this::onOutcome);
        if (!unclaimed.isEmpty()) {
            transfers.database().transact(this::setAside);
            unclaimed.clear();
        }
        if (cover.collect() > 0) {
            nextMs = nowMs;
        }
        if (nowMs < nextMs || !transfers.isTrusted()) {
            return work;
        }
        nextMs = nowMs + context.pollMs;
        final List<Due> all = open.list(transfers.database(), nowMs, this::due);
        if (all.isEmpty()) {
            commands.problem(null);
        }
        all.stream().filter(Due::isRejected).forEach(due -> unclaimed.put(due.txId(), "refused by the operator"));
        cover.request(all.stream().filter(due -> !due.isRejected()).toList());
        for (final Due due : all.stream().filter(cover::covers).toList()) {
            if (commands.mayBeSent(due.txId(), nowMs)) {
                work += credit(due, nowMs);
            }
        }
        return work;
    }

    private int credit(final Due due, final long nowMs) throws SQLException {
        final byte[] id = HexFormat.of().parseHex(due.txId());
        final DepositLookup lookup = transfers.database().byIndex(connection -> DepositLookup.of(connection, id));
        return commands.send(
                due.txId(),
                AdapterCommands.deposit(due.account(), due.assetId(), due.amount(), id, lookup.checkedSequence()),
                lookup.requestId(due.txId()),
                nowMs);
    }

    private void onOutcome(final String txId, final CommandResult result) {
        final RejectReason reason = result.rejectReason();
        if (result.accepted()) {
            LOGGER.info("deposit={} account={} credited sequence={}", txId, result.account(), result.lastSequence());
        } else if (FINAL.contains(reason)) {
            LOGGER.error("deposit={} account={} cannot be credited: {}", txId, result.account(), reason);
            unclaimed.put(txId, reason.name());
        } else if (reason == RejectReason.DEPOSIT_NOT_CHECKED) {
            commands.problem("deposits wait until the ledger has caught up with the journal");
        } else if (reason != RejectReason.DUPLICATE_DEPOSIT) {
            LOGGER.error("deposit={} account={} is not credited yet: {}", txId, result.account(), reason);
            commands.problem("the cluster refuses deposits: " + reason
                    + (reason == RejectReason.NOT_AUTHORISED
                            ? ". Give the adapter's key its role: exchange admin principal adapter PUBLIC_KEY"
                            : ""));
        }
    }

    private List<Due> due(final Connection connection) throws SQLException {
        return Sql.list(
                connection,
                DUE,
                row -> new Due(
                        row.getString(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getInt(4),
                        row.getString(5),
                        row.getString(6) == null ? null : State.of(row.getString(6))),
                transfers.chain(),
                context.depositConfirmations,
                context.retryMs);
    }

    private Void setAside(final Connection connection) throws SQLException {
        Sql.batch(
                connection,
                "UPDATE chain_deposits SET state = 'unclaimed', reason = ? WHERE tx_id = ? AND state = 'pending'",
                unclaimed.entrySet(),
                entry -> new Object[] {entry.getValue(), entry.getKey()});
        return null;
    }

    /** A deposit with enough confirmations. {@code hold} is the state of its held item, or null if it has none. */
    record Due(String txId, long account, long amount, int assetId, String address, State hold) {
        boolean isRejected() {
            return hold == State.REJECTED;
        }

        HeldItem item() {
            return HeldItem.deposit(txId, "decoin", account, "DEC", amount);
        }
    }
}
