package io.unidatum.exchange.custody.custodian;

import static io.unidatum.exchange.custody.custodian.CustodianDeposits.notYet;
import static io.unidatum.exchange.custody.custodian.CustodianDeposits.refused;
import static io.unidatum.exchange.custody.custodian.CustodianDeposits.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.custody.withdrawals.WithdrawalClaims;
import io.unidatum.exchange.ledger.cluster.AdapterCommand;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.cluster.LedgerBarrier;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.ledger.cluster.TransactionCredits;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.network.address.Destination;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.protocol.ReadableTexts;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Lists the withdrawals of an external custodian, and ends each of them once. Thread safe. */
final class CustodianWithdrawals {
    private static final int OPEN = 1;
    private static final int COMPLETED = 2;
    private static final String LIST = """
            SELECT w.withdrawal_id, w.account_id, w.asset, w.amount, w.address,
              to_char(w.requested_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"'), w.beneficiary, a.scale
            FROM open_withdrawals w JOIN assets a ON a.name = w.asset
            WHERE w.withdrawal_id > ? AND w.payer = 'outside' AND w.claimed_at IS NOT NULL AND %s
            ORDER BY w.withdrawal_id LIMIT 100""";

    private static final String PAYABLE = LIST.formatted("w.obstacles = '{}'");
    private static final String STOPPED = LIST.formatted(
            "w.stop_reason IS NOT NULL AND 'reported_paid' <> ALL (w.obstacles) AND " + WithdrawalClaims.IS_CUSTODIANS);

    /**
     * A transaction that locks a row commits only once the standby has all earlier commits. An approval can be visible
     * before that, for example after a restart of the primary, and a failover must not undo one that has been paid.
     */
    private static final String AWAIT_STANDBY = "SELECT FROM ledger_term FOR SHARE";

    private static final String ONE = """
            SELECT w.account_id, a.name, w.state, w.amount, o.payer, 'reported_paid' = ANY (o.obstacles)
            FROM withdrawals w JOIN assets a USING (asset_id)
              LEFT JOIN LATERAL (SELECT * FROM open_withdrawals WHERE withdrawal_id = w.withdrawal_id OFFSET 0) o
                ON true
            WHERE w.withdrawal_id = ?""";

    private final CommandGateway gateway;
    private final Database database;
    private final LedgerBarrier barrier;
    private final long timeoutNs;

    CustodianWithdrawals(final CommandGateway gateway, final Database database, final long timeoutMs) {
        this.gateway = gateway;
        this.database = database;
        barrier = new LedgerBarrier(gateway, database, timeoutMs);
        timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    private record Withdrawal(
            long account, String asset, int state, long amount, String payer, boolean isReportedPaid) {}

    /** Lists the withdrawals that the custodian may pay now. */
    JsonResponse payable(final long after) throws SQLException {
        // A custodian that asks for a new list is no longer paying from an old one.
        database.byIndex(connection -> {
            WithdrawalClaims.endReportedUnpaid(connection);
            return null;
        });
        return list(PAYABLE, after);
    }

    /** Lists the withdrawals that are to be refunded as soon as the custodian confirms that they are unpaid. */
    JsonResponse stopped(final long after) throws SQLException {
        return list(STOPPED, after);
    }

    private JsonResponse list(final String query, final long after) throws SQLException {
        if (!barrier.await()) {
            return notYet();
        }
        final List<Map<String, Object>> found = database.byIndex(connection -> {
            Sql.execute(connection, AWAIT_STANDBY);
            return Sql.list(connection, query, CustodianWithdrawals::describe, after);
        });
        return JsonResponse.ok(Map.of("withdrawals", found));
    }

    private static Map<String, Object> describe(final ResultSet row) throws SQLException {
        final Map<String, Object> withdrawal = new LinkedHashMap<>();
        withdrawal.put("withdrawal_id", row.getString(1));
        withdrawal.put("account", row.getString(2));
        withdrawal.put("asset", row.getString(3));
        withdrawal.put("amount", Decimal8.format(row.getLong(4)));
        final Destination destination = Destination.parse(row.getString(5));
        withdrawal.put("address", destination.address());
        withdrawal.computeIfAbsent("chain", key -> destination.chain());
        withdrawal.put("requested_at", row.getString(6));
        final String beneficiary = row.getString(7);
        withdrawal.computeIfAbsent("beneficiary", key -> beneficiary);
        final BigDecimal coins = Decimal8.toBigDecimal(row.getLong(4)).multiply(row.getBigDecimal(8));
        withdrawal.put("coins", coins.stripTrailingZeros().toPlainString());
        return withdrawal;
    }

    /** Ends a withdrawal as completed or failed, or holds it for the operators. */
    JsonResponse end(final long id, final JsonNode request) throws SQLException {
        final String status = text(request, "status", "completed|failed|held");
        final boolean isCompleted = "completed".equals(status);
        final boolean isHeld = "held".equals(status);
        final byte[] transactionId = transactionId(request);
        final String reference = isCompleted ? reference(request) : "";
        final String reason = isCompleted ? "" : text(request, "reason", "[ -~]{1,64}");
        final Withdrawal withdrawal = database.byIndex(connection -> Sql.find(
                connection,
                ONE,
                row -> new Withdrawal(
                        row.getLong(1),
                        row.getString(2),
                        row.getInt(3),
                        row.getLong(4),
                        row.getString(5),
                        row.getBoolean(6)),
                id));
        if (withdrawal == null) {
            return JsonResponse.error(404, "UNKNOWN_WITHDRAWAL", "there is no withdrawal " + id);
        }
        if (withdrawal.state() != OPEN) {
            return !isHeld && isCompleted == (withdrawal.state() == COMPLETED)
                    ? JsonResponse.ok(Map.of("status", status))
                    : JsonResponse.error(409, "ENDED_OTHERWISE", "withdrawal " + id + " has a different outcome");
        }
        if (withdrawal.payer() == null) {
            return notYet();
        }
        if (withdrawal.payer().equals("adapter")) {
            return JsonResponse.error(409, "NOT_YOURS", "the exchange pays withdrawal " + id + " itself");
        }
        if (withdrawal.isReportedPaid() && !isCompleted) {
            return JsonResponse.error(409, "NOT_YOURS", "a clerk has reported withdrawal " + id + " as paid");
        }
        if (isHeld) {
            return hold(
                    HeldItem.withdrawal(id, null, withdrawal.account(), withdrawal.asset(), withdrawal.amount()),
                    reason);
        }
        if (isCompleted) {
            database.change(connection -> WithdrawalClaims.addCustodiansAsset(connection, withdrawal.asset()));
        }
        final AdapterCommand command = isCompleted
                ? AdapterCommands.completeWithdrawal(withdrawal.account(), id, transactionId, reference)
                : AdapterCommands.failWithdrawal(withdrawal.account(), id, reason);
        final CommandResult result = gateway.execute(
                command, RequestId.derived(status, id + (reference.isEmpty() ? "" : " " + reference)), timeoutNs);
        if (result.rejectReason() == RejectReason.UNKNOWN_WITHDRAWAL) {
            return notYet();
        }
        return result.accepted() ? JsonResponse.ok(Map.of("status", status)) : refused(result);
    }

    /** Returns zeros if the payment has no transaction. */
    private static byte[] transactionId(final JsonNode request) {
        final String typed = request.path("transaction_id").asText("");
        final String digits = typed.isEmpty() ? "0".repeat(2 * Hash256.LENGTH) : TransactionCredits.digits(typed);
        if (digits == null) {
            throw new IllegalArgumentException("transaction_id must have 64 hex digits, or be left out");
        }
        return HexFormat.of().parseHex(digits);
    }

    private static String reference(final JsonNode request) {
        final String reference = request.path("reference").asText("").strip();
        if (!ReadableTexts.isValid(reference, ReadableTexts.MAX_PAYMENT_TEXT_LENGTH)) {
            throw new IllegalArgumentException("reference must be one line of at most "
                    + ReadableTexts.MAX_PAYMENT_TEXT_LENGTH + " bytes in UTF-8");
        }
        return reference;
    }

    private JsonResponse hold(final HeldItem item, final String reason) throws SQLException {
        database.change(connection -> {
            HeldItems.reopen(connection, item);
            HeldItems.hold(connection, item, reason, "the custodian has not paid it");
            WithdrawalClaims.reportUnpaid(connection, Long.parseLong(item.id()));
        });
        return JsonResponse.ok(Map.of("status", "held"));
    }
}
