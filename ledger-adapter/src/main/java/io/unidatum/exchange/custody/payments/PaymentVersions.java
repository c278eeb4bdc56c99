package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Broadcast;
import io.unidatum.exchange.network.Broadcast.Outcome;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Output;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores each version of the open payments with its price and with what the nodes said to it, so that a new session
 * continues where the last one ended. Not thread safe.
 */
final class PaymentVersions {
    /** A payment counts as refused after this many refusals in a row. It is broadcast once a round. */
    private static final int MAX_REFUSALS = 3;

    private static final Broadcast UNSENT = new Broadcast(Outcome.UNKNOWN, "it has not been broadcast");

    private static final String OPEN = """
            SELECT transaction_id, raw, omits, outcome, reason, refusals FROM network_transactions
            WHERE network = ? AND closed_at IS NULL""";
    private static final String SWEEPS = """
            SELECT DISTINCT ON (payment) *, ARRAY(SELECT transaction_id FROM network_transactions v
              WHERE v.network = t.network AND v.payment = t.payment ORDER BY version) AS ids
            FROM network_transactions t WHERE network = ? AND closed_at IS NULL AND payment < 0
            ORDER BY payment, version DESC""";

    /** Signatures are deterministic, so a sweep that was given up can return as a version of a new one. */
    private static final String ADD = """
            INSERT INTO network_transactions VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?::numeric, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (network, transaction_id) DO UPDATE SET payment = excluded.payment, version = excluded.version,
              signed_ms = excluded.signed_ms, outcome = excluded.outcome, reason = excluded.reason,
              refusals = excluded.refusals, closed_at = NULL""";

    private static final String POSTED = """
            UPDATE network_transactions SET outcome = b.outcome, reason = b.reason, refusals = b.refusals
            FROM (SELECT ?::text AS name, ?::text AS outcome, ?::text AS reason, ?::integer AS refusals) b
            WHERE network = b.name AND transaction_id = ?""";
    private static final String CLOSE = """
            UPDATE network_transactions SET closed_at = clock_timestamp(), closed_height = ?::bigint, coins = ?
            WHERE network = ? AND payment = ?""";

    /** Also removes the rows of payments that an earlier version of the adapter has closed. */
    private static final String PURGE = """
            DELETE FROM network_transactions t WHERE network = ?
              AND (closed_at < now() - interval '1 day' AND coalesce(closed_height <= ?, true)
                OR closed_at IS NULL AND payment >= 0 AND payment < ? AND NOT EXISTS
                  (SELECT FROM network_undone_payments u WHERE u.network = t.network AND u.payment = t.payment))""";

    private static final String CANCELLED = """
            SELECT max(signed_ms), count(DISTINCT payment) FROM network_transactions
            WHERE network = ? AND recipient = ? AND asset = ? AND omits AND payment >= 0
              AND coalesce(closed_at > now() - interval '1 day', true)""";

    /** The longest delay after cancelled transfers is this power of two of rounds, about three hours. */
    private static final int MAX_DOUBLINGS = 10;

    private final NetworkSession session;
    private final Map<String, Version> versions = new HashMap<>();

    /**
     * A signed transaction.
     *
     * @param omits whether it leaves out an output of its payment.
     * @param last the result of its last broadcast.
     */
    record Version(String id, String raw, boolean omits, Broadcast last, int refusals) {
        boolean isRefused() {
            return refusals >= MAX_REFUSALS;
        }
    }

    PaymentVersions(final NetworkSession session) throws SQLException {
        this.session = session;
        session.list(OPEN, PaymentVersions::readVersion).forEach(version -> versions.put(version.id(), version));
    }

    /** Reads the open sweeps, which the vault does not record. */
    List<Payment> sweeps() throws SQLException {
        return session.list(SWEEPS, PaymentVersions::readSweep);
    }

    /** Returns a version; empty if only the vault or an earlier version of the adapter has seen it. */
    Optional<Version> find(final String id) {
        return Optional.ofNullable(versions.get(id));
    }

    /** Returns a payment's newest version. Its bytes are the vault's, so PostgreSQL cannot exchange them. */
    Version newest(final Payment payment) {
        final String id = payment.ids().get(payment.ids().size() - 1);
        final Optional<Version> stored = find(id);
        return new Version(
                id,
                payment.raw(),
                payment.outputs().stream().anyMatch(Output::leftOut),
                stored.map(Version::last).orElse(UNSENT),
                stored.map(Version::refusals).orElse(0));
    }

    /**
     * Stores a payment's newest version. It inherits the refusals of the version before it, since a higher price alone
     * must not make a refused payment look healthy.
     */
    void add(final Payment payment, final Payment before) throws SQLException {
        final Version newest = newest(payment);
        if (versions.containsKey(newest.id())) {
            return;
        }
        final int refusals = before == null ? 0 : newest(before).refusals();
        final Output output = payment.outputs().get(0);
        final boolean isOwn = payment.withdrawals().isEmpty();
        session.change(
                ADD,
                newest.id(),
                payment.number(),
                payment.ids().size(),
                payment.wallet(),
                payment.nonce(),
                isOwn ? output.address() : null,
                isOwn ? output.asset() : null,
                isOwn ? new BigDecimal(output.units()) : null,
                newest.omits(),
                payment.price().gas(),
                new BigDecimal(payment.price().maxFee()),
                new BigDecimal(payment.price().priorityFee()),
                payment.raw(),
                payment.signedMs(),
                UNSENT.outcome().name(),
                UNSENT.reason(),
                refusals);
        versions.put(newest.id(), new Version(newest.id(), newest.raw(), newest.omits(), UNSENT, refusals));
    }

    /** Broadcasts a version, and stores the result. */
    Outcome post(final Version version) throws SQLException {
        final Broadcast result = session.nodes().post(version.raw());
        final int refusals =
                switch (result.outcome()) {
                    case REFUSED -> Math.min(MAX_REFUSALS, version.refusals() + 1);
                    case UNKNOWN -> version.refusals();
                    case TAKEN, UNDERPRICED, CONFLICTING, UNFUNDED -> 0;
                };
        if (result.outcome() != version.last().outcome() || refusals != version.refusals()) {
            // The reason quotes a node, and PostgreSQL rejects NUL.
            final String reason = result.isTaken() ? null : result.reason().replaceAll("\\p{Cc}", " ");
            session.change(POSTED, result.outcome().name(), reason, refusals, version.id());
        }
        versions.put(version.id(), new Version(version.id(), version.raw(), version.omits(), result, refusals));
        return result.outcome();
    }

    /**
     * Closes a payment's versions, and deletes old rows.
     *
     * @param height the block whose reorg reopens the payment; null if the payment was given up without one.
     * @param openFrom the number below which all of the vault's payments are closed.
     */
    void close(final Payment payment, final Long height, final long openFrom) throws SQLException {
        final String[] coins = payment.coins().stream().map(Payment.Spent::id).toArray(String[]::new);
        final long finalHeight =
                height == null ? -1 : height - session.settings().watchedBlocks();
        session.database().change(connection -> {
            Sql.change(connection, CLOSE, height, coins, session.name(), payment.number());
            Sql.change(connection, PURGE, session.name(), finalHeight, openFrom);
        });
        payment.ids().forEach(versions::remove);
    }

    /**
     * Whether a transfer to one of the exchange's own addresses was cancelled too recently to try again. Each
     * cancellation costs gas, so each one within a day doubles the delay.
     */
    boolean wasJustCancelled(final String recipient, final String asset) throws SQLException {
        final long untilMs = session.list(
                        CANCELLED,
                        row -> row.getLong(1) + (session.context().roundMs << Math.min(row.getInt(2), MAX_DOUBLINGS)),
                        recipient,
                        asset)
                .get(0);
        return System.currentTimeMillis() < untilMs;
    }

    private static Version readVersion(final ResultSet row) throws SQLException {
        return new Version(
                row.getString("transaction_id"),
                row.getString("raw"),
                row.getBoolean("omits"),
                new Broadcast(Outcome.valueOf(row.getString("outcome")), row.getString("reason")),
                row.getInt("refusals"));
    }

    private static Payment readSweep(final ResultSet row) throws SQLException {
        final Price price = new Price(
                row.getLong("gas"),
                row.getBigDecimal("max_fee").toBigInteger(),
                row.getBigDecimal("priority_fee").toBigInteger());
        final Output output = new Output(
                row.getString("recipient"),
                row.getString("asset"),
                row.getBigDecimal("units").toBigInteger(),
                null,
                row.getBoolean("omits"));
        return new Payment(
                row.getLong("payment"),
                row.getString("network"),
                row.getInt("wallet"),
                row.getLong("nonce"),
                List.of(),
                List.of(output),
                List.of((String[]) row.getArray("ids").getArray()),
                row.getString("raw"),
                price,
                price.total(),
                row.getLong("signed_ms"));
    }
}
