package io.unidatum.exchange.custody;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.ledger.CommittedSequence;
import io.unidatum.exchange.ledger.cluster.AdapterCommand;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.cluster.DepositLookup;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.ledger.cluster.TransactionCredits;
import io.unidatum.exchange.ledger.cluster.TransactionCredits.Credit;
import io.unidatum.exchange.ledger.cluster.TransactionCredits.Source;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.network.address.Destination;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.protocol.ReadableTexts;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies an external custodian's requests. They are idempotent: a deposit is credited once per id, and a withdrawal
 * ends once. Thread safe.
 */
final class CustodianService {
    private static final Logger LOGGER = LoggerFactory.getLogger(CustodianService.class);
    private static final int PAGE = 100;
    private static final int COMPLETED = 2;
    private static final String ID_TAKEN = "another deposit was credited under this id";
    private static final String ASSET = "SELECT asset_id, decimals, scale FROM assets WHERE name = ?";
    private static final String OPEN = """
            SELECT w.withdrawal_id, w.account_id, a.name, w.amount, w.address,
              to_char(w.requested_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"'), w.beneficiary, a.scale
            FROM withdrawals w JOIN assets a USING (asset_id)
            WHERE w.state = 1 AND a.name <> ALL (?) AND w.withdrawal_id > ?
              AND a.name NOT IN (SELECT asset FROM paused_assets)
              AND (SELECT c.state FROM withdrawal_checks c WHERE c.withdrawal_id = w.withdrawal_id) = 'accepted'
              AND NOT EXISTS (SELECT FROM held_items h
                WHERE h.kind = 'withdrawal' AND h.item = w.withdrawal_id::text AND h.state <> 'released')
            ORDER BY w.withdrawal_id LIMIT\s""" + PAGE;

    /** Marks withdrawals that operators rejected as refused, so that {@link WithdrawalChecks} refunds them. */
    private static final String REFUSE_REJECTED = """
            UPDATE withdrawal_checks c
            SET state = 'refused', reason = h.reason, decided_by = h.approved_by, decided_at = now()
            FROM withdrawals w JOIN held_items h ON h.kind = 'withdrawal' AND h.item = w.withdrawal_id::text
            WHERE w.state = 1 AND h.network IS NULL AND h.state = 'rejected'
              AND c.withdrawal_id = w.withdrawal_id AND c.state <> 'refused'""";

    /**
     * A transaction that locks a row commits only once the standby has all earlier commits. An approval can be visible
     * before that, for example after a restart of the primary, and a failover must not undo one that has been paid.
     */
    private static final String AWAIT_STANDBY = "SELECT FROM ledger_term FOR SHARE";

    private static final String ONE = """
            SELECT w.account_id, a.name, w.state, w.amount FROM withdrawals w JOIN assets a USING (asset_id)
            WHERE w.withdrawal_id = ?""";

    private final CommandGateway gateway;
    private final Database database;
    private final CommittedSequence committed;
    private final Set<String> paidHere;
    private final Set<String> creditedHere;
    private final long timeoutNs;

    /**
     * Creates the handler.
     *
     * @param paidHere assets whose withdrawals the exchange pays itself.
     * @param creditedHere assets whose deposits are all detected by the exchange itself.
     */
    CustodianService(
            final CommandGateway gateway,
            final Database database,
            final CommittedSequence committed,
            final Set<String> paidHere,
            final Set<String> creditedHere,
            final long timeoutMs) {
        this.gateway = gateway;
        this.database = database;
        this.committed = committed;
        this.paidHere = paidHere;
        this.creditedHere = creditedHere;
        timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    /** Credits a deposit, at most once per id. */
    JsonResponse deposit(final JsonNode request) throws SQLException {
        final String id = text(request, "id", "[ -~]{1,100}");
        final long account = Long.parseLong(text(request, "account", "[1-9]\\d{0,18}"));
        final String name = text(request, "asset", "[A-Z0-9]{1,16}");
        if (creditedHere.contains(name)) {
            return JsonResponse.error(
                    409, "NOT_YOURS", "the exchange sees deposits of " + name + " on its network itself");
        }
        final Asset asset = database.byIndex(connection ->
                Sql.find(connection, ASSET, row -> new Asset(row.getInt(1), row.getInt(2), row.getLong(3)), name));
        if (asset == null) {
            return JsonResponse.error(404, "UNKNOWN_ASSET", "there is no asset " + name);
        }
        final long amount = amount(request, asset);
        final String digits = TransactionCredits.digits(id);
        if (digits != null && !awaitLedger()) {
            return notYet();
        }
        final byte[] depositId = depositId(id, digits);
        final DepositLookup lookup = lookUp(depositId);
        if (!lookup.isBooked()) {
            final List<Credit> credits =
                    database.byIndex(connection -> TransactionCredits.find(connection, id, account, asset.id()));
            if (!credits.isEmpty()) {
                return repeated(credits.get(0), amount);
            }
            if (Decimal8.toBigDecimal(amount).stripTrailingZeros().scale() > asset.decimals()) {
                return JsonResponse.error(
                        422,
                        RejectReason.TOO_MANY_DECIMALS.name(),
                        name + " has " + Plural.of(asset.decimals(), "decimal") + ", but this is "
                                + Decimal8.format(amount) + " " + name);
            }
        }
        return credit(depositId, id.strip(), account, asset, amount, lookup);
    }

    /**
     * Waits until the ledger has all that the cluster has credited, since the cluster would not recognise a transaction
     * that has a credit under another id. Returns false on timeout.
     */
    private boolean awaitLedger() throws SQLException {
        try {
            final long wanted = gateway.balances(0, timeoutNs).sequence();
            return committed.request(database, wanted, TimeUnit.NANOSECONDS.toMillis(timeoutNs));
        } catch (final IllegalStateException ex) {
            LOGGER.warn("event=custodian_waits reason=\"{}\"", ex.getMessage());
            return false;
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Gives all spellings of a transaction one id, so that the cluster credits only one of concurrent requests. Earlier
     * releases derived the id from the spelling, and a deposit that they have credited keeps its id.
     */
    private byte[] depositId(final String id, final String digits) throws SQLException {
        final byte[] asSpelled = TransactionCredits.custodianId(id);
        return digits == null || lookUp(asSpelled).isBooked() ? asSpelled : TransactionCredits.custodianId(digits);
    }

    private DepositLookup lookUp(final byte[] depositId) throws SQLException {
        return database.byIndex(connection -> DepositLookup.of(connection, depositId));
    }

    /** Reads {@code amount}, which is in listed units, or converts {@code coins} to those. */
    private static long amount(final JsonNode request, final Asset asset) {
        if (!request.has("coins")) {
            return Decimal8.parse(text(request, "amount", "[0-9.]{1,30}"));
        }
        if (request.has("amount")) {
            throw new IllegalArgumentException("give either amount or coins, not both");
        }
        final BigDecimal coins = new BigDecimal(text(request, "coins", "\\d{1,30}(\\.\\d{1,30})?"));
        final BigDecimal listed =
                coins.divide(BigDecimal.valueOf(asset.scale())).stripTrailingZeros();
        try {
            return listed.movePointRight(Decimal8.DECIMALS).longValueExact();
        } catch (final ArithmeticException ex) {
            throw new IllegalArgumentException(
                    "coins is " + listed.toPlainString() + " listed units: that is too large, or has over 8 decimals",
                    ex);
        }
    }

    /** Responds to a chain transaction that already has a credit, whatever the spelling of its id. */
    private static JsonResponse repeated(final Credit credit, final long amount) {
        if (credit.source() == Source.CUSTODIAN && credit.amount() == amount) {
            return credited(credit.depositId());
        }
        final String why =
                switch (credit.source()) {
                    case CUSTODIAN -> ID_TAKEN;
                    case OPERATOR -> "an operator has credited this transaction";
                    case NETWORK -> "the exchange sees this transaction on its network itself";
                };
        return JsonResponse.error(409, "DUPLICATE_DEPOSIT", why);
    }

    private JsonResponse credit(
            final byte[] depositId,
            final String reference,
            final long account,
            final Asset asset,
            final long amount,
            final DepositLookup lookup)
            throws SQLException {
        final String hex = HexFormat.of().formatHex(depositId);
        final String booked = account + " " + asset.id() + " " + amount;
        // An earlier release sent the same deposit without a reference, so its request must have another id.
        final CommandResult result = execute(
                AdapterCommands.convertedDeposit(
                        account, asset.id(), amount, depositId, lookup.checkedSequence(), asset.scale(), reference),
                lookup.requestId(hex + " " + booked + " " + reference));
        if (result.rejectReason() == RejectReason.DUPLICATE_DEPOSIT
                || result.rejectReason() == RejectReason.DEPOSIT_NOT_CHECKED) {
            final String known = database.byIndex(connection -> Sql.find(
                    connection,
                    "SELECT account_id || ' ' || asset_id || ' ' || amount FROM deposits WHERE deposit_id = ?",
                    row -> row.getString(1),
                    depositId));
            if (!booked.equals(known)) {
                return known == null ? notYet() : JsonResponse.error(409, "DUPLICATE_DEPOSIT", ID_TAKEN);
            }
        } else if (!result.accepted()) {
            return refused(result);
        }
        return credited(hex);
    }

    private static JsonResponse credited(final String depositId) {
        return JsonResponse.ok(Map.of("status", "credited", "deposit_id", depositId));
    }

    /**
     * Lists the withdrawals that may be paid now, and that the exchange does not pay itself.
     *
     * @param isBehind whether the ledger may lack old events, and so list withdrawals that were paid long ago.
     */
    JsonResponse withdrawals(final long after, final boolean isBehind) throws SQLException {
        if (isBehind && !awaitLedger()) {
            return notYet();
        }
        database.byIndex(connection -> Sql.change(connection, REFUSE_REJECTED));
        final List<Map<String, Object>> open = database.byIndex(connection -> {
            Sql.execute(connection, AWAIT_STANDBY);
            return payable(connection, after);
        });
        return JsonResponse.ok(Map.of("withdrawals", open));
    }

    private List<Map<String, Object>> payable(final Connection connection, final long after) throws SQLException {
        return Sql.list(
                connection,
                OPEN,
                row -> {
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
                    final BigDecimal coins =
                            Decimal8.toBigDecimal(row.getLong(4)).multiply(row.getBigDecimal(8));
                    withdrawal.put("coins", coins.stripTrailingZeros().toPlainString());
                    return withdrawal;
                },
                paidHere.toArray(String[]::new),
                after);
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
                row -> new Withdrawal(row.getLong(1), row.getString(2), row.getInt(3), row.getLong(4)),
                id));
        if (withdrawal == null) {
            return JsonResponse.error(404, "UNKNOWN_WITHDRAWAL", "there is no withdrawal " + id);
        }
        if (paidHere.contains(withdrawal.asset())) {
            return JsonResponse.error(
                    409, "NOT_YOURS", "the exchange pays withdrawals of " + withdrawal.asset() + " itself");
        }
        if (withdrawal.state() != 1) {
            return !isHeld && isCompleted == (withdrawal.state() == COMPLETED)
                    ? JsonResponse.ok(Map.of("status", status))
                    : JsonResponse.error(409, "ENDED_OTHERWISE", "withdrawal " + id + " has a different outcome");
        }
        if (isHeld) {
            return hold(
                    HeldItem.withdrawal(id, null, withdrawal.account(), withdrawal.asset(), withdrawal.amount()),
                    reason);
        }
        final AdapterCommand command = isCompleted
                ? AdapterCommands.completeWithdrawal(withdrawal.account(), id, transactionId, reference)
                : AdapterCommands.failWithdrawal(withdrawal.account(), id, reason);
        final CommandResult result =
                execute(command, RequestId.derived(status, id + (reference.isEmpty() ? "" : " " + reference)));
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
        });
        return JsonResponse.ok(Map.of("status", "held"));
    }

    private CommandResult execute(final AdapterCommand command, final RequestId id) {
        return gateway.execute(command, id, timeoutNs);
    }

    private static JsonResponse notYet() {
        return JsonResponse.error(503, "NOT_YET", "the ledger has not caught up yet: send it again");
    }

    private static JsonResponse refused(final CommandResult result) {
        return JsonResponse.error(422, result.rejectReason().name(), "the exchange refuses this");
    }

    private static String text(final JsonNode request, final String field, final String form) {
        final String text = request.path(field).asText("");
        if (!text.matches(form)) {
            throw new IllegalArgumentException(field + " is missing, or not of the form " + form);
        }
        return text;
    }

    private record Asset(int id, int decimals, long scale) {}

    private record Withdrawal(long account, String asset, int state, long amount) {}
}
