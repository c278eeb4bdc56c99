package io.unidatum.exchange.ledger.cluster;

import io.unidatum.exchange.runtime.Sha256;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the credits of a chain transaction. Operators, custodians and networks each derive a different deposit id from
 * the transaction id, and some deposit ids depend on its spelling. The cluster therefore cannot tell that they are one
 * payment. Stateless.
 */
public final class TransactionCredits {
    private static final Pattern TRANSACTION = Pattern.compile("(?:0[xX])?([0-9a-fA-F]{64})");
    private static final String BOOKED = """
            SELECT encode(deposit_id, 'hex'), amount
            FROM unnest(?::text[]) AS asked (id) CROSS JOIN LATERAL (
              SELECT * FROM deposits WHERE deposit_id = decode(asked.id, 'hex') OFFSET 0) d
            WHERE account_id = ? AND asset_id = ? ORDER BY sequence""";

    /** An import gives each payment of a transaction that pays several accounts an id of its own. */
    private static final String IMPORTED = """
            SELECT encode(deposit_id, 'hex'), amount FROM deposits
            WHERE reference IS NOT NULL AND comparable_reference(reference) IN (?, ?)
              AND account_id = ? AND asset_id = ? AND encode(deposit_id, 'hex') <> ALL (?)""";

    private static final String ON_NETWORKS = """
            SELECT encode(n.deposit_id, 'hex'), coalesce(l.amount, n.amount), l.deposit_id IS NOT NULL
            FROM network_deposits n LEFT JOIN deposits l USING (deposit_id)
            WHERE n.transaction_id IN (?, ?) AND n.account_id = ?
              AND n.asset = (SELECT name FROM assets WHERE asset_id = ?)
              AND (l.deposit_id IS NOT NULL OR n.state NOT IN ('gone', 'unclaimed'))""";

    /** The origin of a credit. DeCoin deposits count as operator deposits, because both use the same ids. */
    public enum Source {
        OPERATOR,
        CUSTODIAN,
        NETWORK
    }

    /**
     * One credit of a transaction.
     *
     * @param isBooked false if a network has seen the deposit, and is yet to credit it.
     * @param depositId in hex.
     */
    public record Credit(Source source, long amount, boolean isBooked, String depositId) {}

    private TransactionCredits() {}

    /** Returns a transaction id's 64 digits in lower case; null if the text is not such an id. */
    public static String digits(final String typed) {
        final Matcher matcher = TRANSACTION.matcher(typed.strip());
        return matcher.matches() ? matcher.group(1).toLowerCase(Locale.ROOT) : null;
    }

    /** Derives the deposit id of a custodian's own id. */
    public static byte[] custodianId(final String id) {
        return Sha256.of(("custodian\0" + id).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the credits of a transaction to one account in one asset, since a transaction can pay several. The list
     * is empty if the text is not a transaction id.
     */
    public static List<Credit> find(
            final Connection connection, final String typed, final long account, final int assetId)
            throws SQLException {
        final String digits = digits(typed);
        if (digits == null) {
            return List.of();
        }
        final Map<String, Source> sources = sourcesById(typed, digits);
        final String[] ids = sources.keySet().toArray(String[]::new);
        final List<Credit> credits = new ArrayList<>(Sql.list(
                connection,
                BOOKED,
                row -> new Credit(sources.get(row.getString(1)), row.getLong(2), true, row.getString(1)),
                ids,
                account,
                assetId));
        credits.addAll(Sql.list(
                connection,
                IMPORTED,
                row -> new Credit(Source.OPERATOR, row.getLong(2), true, row.getString(1)),
                digits,
                "0x" + digits,
                account,
                assetId,
                ids));
        credits.addAll(Sql.list(
                connection,
                ON_NETWORKS,
                row -> new Credit(Source.NETWORK, row.getLong(2), row.getBoolean(3), row.getString(1)),
                digits,
                "0x" + digits,
                account,
                assetId));
        return credits;
    }

    private static Map<String, Source> sourcesById(final String typed, final String digits) {
        final String upper = digits.toUpperCase(Locale.ROOT);
        final HexFormat hex = HexFormat.of();
        final Map<String, Source> sources = new HashMap<>(Map.of(digits, Source.OPERATOR));
        for (final String spelling :
                List.of(typed, digits, upper, "0x" + digits, "0x" + upper, "0X" + digits, "0X" + upper)) {
            // Earlier releases treated an operator's transaction id with a prefix as plain text, and hashed it.
            final byte[] text = ("io.unidatum.exchange deposit\n" + spelling).getBytes(StandardCharsets.UTF_8);
            sources.put(hex.formatHex(Sha256.of(text)), Source.OPERATOR);
            sources.put(hex.formatHex(custodianId(spelling)), Source.CUSTODIAN);
        }
        return sources;
    }
}
