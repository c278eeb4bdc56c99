package io.unidatum.exchange.custody.custodian;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.ledger.cluster.AdapterCommand;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.cluster.DepositLookup;
import io.unidatum.exchange.ledger.cluster.LedgerBarrier;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.ledger.cluster.TransactionCredits;
import io.unidatum.exchange.ledger.cluster.TransactionCredits.Credit;
import io.unidatum.exchange.ledger.cluster.TransactionCredits.Source;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Credits an external custodian's deposits, once per id. Thread safe.
 */
final class CustodianDeposits {
    private static final String ID_TAKEN = "another deposit was credited under this id";
    private static final String ASSET = "SELECT asset_id, decimals, scale FROM assets WHERE name = ?";

    private final CommandGateway gateway;
    private final Database database;
    private final LedgerBarrier barrier;
    private final Set<String> creditedHere;
    private final long timeoutNs;

    /**
     * Creates the handler.
     *
     * @param creditedHere assets whose deposits are all detected by the exchange itself.
     */
    CustodianDeposits(
            final CommandGateway gateway,
            final Database database,
            final Set<String> creditedHere,
            final long timeoutMs) {
        this.gateway = gateway;
        this.database = database;
        barrier = new LedgerBarrier(gateway, database, timeoutMs);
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
        // The cluster would not recognise a transaction that has a credit under another id.
        if (digits != null && !barrier.await()) {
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

    private CommandResult execute(final AdapterCommand command, final RequestId id) {
        return gateway.execute(command, id, timeoutNs);
    }

    static JsonResponse notYet() {
        return JsonResponse.error(503, "NOT_YET", "the ledger has not caught up yet: send it again");
    }

    static JsonResponse refused(final CommandResult result) {
        return JsonResponse.error(422, result.rejectReason().name(), "the exchange refuses this");
    }

    static String text(final JsonNode request, final String field, final String form) {
        final String text = request.path(field).asText("");
        if (!text.matches(form)) {
            throw new IllegalArgumentException(field + " is missing, or not of the form " + form);
        }
        return text;
    }

    private record Asset(int id, int decimals, long scale) {}
}
