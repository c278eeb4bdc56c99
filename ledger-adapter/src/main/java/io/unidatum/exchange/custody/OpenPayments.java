package io.unidatum.exchange.custody;

import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks signed payments until they are confirmed and recorded in the ledger. The vault's file is authoritative.
 * PostgreSQL stores the position from which to read it, so a restored database finds every payment signed since the
 * backup. Not thread safe.
 */
final class OpenPayments {
    private static final Logger LOGGER = LoggerFactory.getLogger(OpenPayments.class);
    private static final String SIGNED = """
            INSERT INTO network_payouts (network, transaction_ids, withdrawal_id, sent_version)
            SELECT ?, ?, withdrawal_id, 0 FROM withdrawals
            WHERE withdrawal_id = ? AND abs(extract(epoch FROM requested_at) * 1000 - ?) < 2
            ON CONFLICT (withdrawal_id) DO UPDATE SET transaction_ids = excluded.transaction_ids,
              sent_version = coalesce(network_payouts.sent_version, cardinality(network_payouts.transaction_ids))""";
    private static final String TAKEN = """
            UPDATE network_payouts SET sent_version = array_position(transaction_ids, t.id)
            FROM (SELECT ?::text AS name, ?::text AS id) t
            WHERE network = t.name AND withdrawal_id = ANY (?) AND t.id = ANY (transaction_ids)""";
    private static final String MINED = """
            SELECT transaction_id, block_height FROM network_flows
            WHERE network = ? AND transaction_id = ANY (?) AND cost IS NOT NULL AND block_height <= ?""";
    private static final String FROM = "SELECT payments_from FROM network_scans WHERE network = ?";
    private static final String DONE = """
            UPDATE network_scans SET payments_from = d.number FROM (SELECT ?::text AS name, ?::bigint AS number) d
            WHERE network = d.name""";

    private final NetworkSession session;
    private final VaultClient vault;
    private final TreeMap<Long, Payment> open = new TreeMap<>();
    private final Map<String, Mined> mined = new HashMap<>();
    private final Map<Long, String> broadcastError = new HashMap<>();
    private final Map<Long, String> takenIds = new HashMap<>();
    private final Set<Long> released = new HashSet<>();
    private long next;
    private long recorded;
    private boolean isComplete;

    /** The version of a payment that was mined. */
    record Mined(String transaction, long height) {}

    OpenPayments(final NetworkSession session, final VaultClient vault) throws SQLException {
        this.session = session;
        this.vault = vault;
        next = session.list(FROM, row -> row.getLong(1)).get(0);
        recorded = next;
    }

    /**
     * Updates which payments have been mined.
     *
     * @param queryVault whether to fetch new payments. They are always fetched if a response may have been
     *     lost.
     */
    void refresh(final Head head, final boolean queryVault) throws SQLException, NodeException {
        if (queryVault || !isComplete) {
            isComplete = false;
            for (final Payment payment : list(session.name(), next)) {
                keep(payment);
                next = payment.number() + 1;
            }
            isComplete = true;
        }
        final String[] ids = open.values().stream()
                .flatMap(payment -> payment.ids().stream())
                .toArray(String[]::new);
        mined.clear();
        if (ids.length > 0) {
            session.list(MINED, row -> new Mined(row.getString(1), row.getLong(2)), ids, head.height())
                    .forEach(each -> mined.put(each.transaction(), each));
        }
        for (final Payment payment : open.values()) {
            final Optional<Mined> version = mined(payment);
            if (version.isPresent()) {
                onTaken(payment, version.get().transaction());
                session.alerts().clear(name(payment));
            }
        }
        final long from = open.isEmpty() ? next : Math.min(next, open.firstKey());
        if (from != recorded) {
            session.change(DONE, from);
            recorded = from;
        }
    }

    /** Returns a name for messages that stays the same when the payment is replaced. */
    static String name(final Payment payment) {
        return "payment " + payment.ids().get(0);
    }

    /** Returns all open payments, oldest first. */
    List<Payment> all() {
        return List.copyOf(open.values());
    }

    /** Returns the payments that are not yet mined, oldest first. */
    List<Payment> unmined() {
        return open.values().stream()
                .filter(payment -> mined(payment).isEmpty())
                .toList();
    }

    Optional<Mined> mined(final Payment payment) {
        return payment.ids().stream().map(mined::get).filter(Objects::nonNull).findFirst();
    }

    /** Returns the error of a payment's last broadcast; null if a node accepted it. */
    String broadcastError(final Payment payment) {
        return broadcastError.get(payment.number());
    }

    void close(final Payment payment) {
        open.remove(payment.number());
        broadcastError.remove(payment.number());
        takenIds.remove(payment.number());
    }

    /** Creates a vault request for this network at the ledger's current sequence. */
    PaymentRequest request() throws SQLException {
        final PaymentRequest request = new PaymentRequest();
        request.network = session.name();
        request.sequence = session.database().byIndex(FundsQueries::sequence);
        return request;
    }

    /**
     * Requests a signature from the vault and broadcasts the transaction.
     *
     * @return the reason if the vault refuses, or else null.
     * @throws NodeException if the vault is unavailable.
     */
    String sign(final String action, final PaymentRequest request) throws SQLException, NodeException {
        final Payment payment;
        try {
            payment = vault.call(action, request, Payment.class).get(0);
        } catch (final NodeException ex) {
            isComplete &= ex.isRefusal();
            return refusal(ex);
        }
        if (!payment.exists()) {
            released.add(payment.withdrawals().get(0).id());
            return null;
        }
        keep(payment);
        post(payment);
        LOGGER.info(
                "event=payment_sent network={} action={} number={} transaction={} withdrawals={} fee={} taken={}",
                session.name(),
                action,
                payment.number(),
                payment.ids().get(payment.ids().size() - 1),
                payment.withdrawals().stream().map(Payment.Withdrawal::id).toList(),
                payment.fee(),
                broadcastError(payment) == null);
        return null;
    }

    /** Signs a sweep through the vault and broadcasts it. Returns the reason for a failure, or null. */
    String sweep(final PaymentRequest request) throws NodeException {
        try {
            return session.nodes()
                    .post(vault.call("sweep", request, String.class).get(0));
        } catch (final NodeException ex) {
            return refusal(ex);
        }
    }

    /** Releases a withdrawal at the vault. Returns null if it can be refunded, or else the reason why it cannot. */
    String mayBePaid(final long withdrawal) throws SQLException, NodeException {
        final PaymentRequest request = request();
        request.number = withdrawal;
        try {
            final List<Payment> signed = vault.call("release", request, Payment.class);
            if (!signed.isEmpty() && signed.get(0).network().equals(session.name())) {
                keep(signed.get(0));
            }
            return signed.isEmpty()
                    ? null
                    : "it is being paid on " + signed.get(0).network();
        } catch (final NodeException ex) {
            return refusal(ex);
        }
    }

    /**
     * Whether the vault just reported the withdrawal as released, meaning its refund is unfinished. Clears the flag.
     */
    boolean isReleased(final long withdrawal) {
        return released.remove(withdrawal);
    }

    /** Returns the withdrawals in other networks' payments, starting at each network's oldest open payment. */
    List<Payment.Withdrawal> ofOtherNetworks() throws SQLException, NodeException {
        final List<Payment.Withdrawal> withdrawals = new ArrayList<>();
        for (final NetworkSettings other : session.context().networks) {
            if (other.payoutKey() != null && !other.name().equals(session.name())) {
                final long from = session.database().byIndex(connection -> Sql.number(connection, FROM, other.name()));
                list(other.name(), from).forEach(payment -> withdrawals.addAll(payment.withdrawals()));
            }
        }
        return withdrawals;
    }

    private List<Payment> list(final String network, final long from) throws SQLException, NodeException {
        final PaymentRequest request = request();
        request.network = network;
        final List<Payment> all = new ArrayList<>();
        do {
            request.number = all.isEmpty() ? from : all.get(all.size() - 1).number() + 1;
        } while (all.addAll(vault.call("payments", request, Payment.class)));
        return all;
    }

    void post(final Payment payment) throws SQLException {
        final String refusal = session.nodes().post(payment.raw());
        broadcastError.put(payment.number(), refusal);
        if (refusal == null) {
            onTaken(payment, payment.ids().get(payment.ids().size() - 1));
        }
    }

    /** Records the transaction id for customers, who see it only after a node has accepted the transaction. */
    private void onTaken(final Payment payment, final String id) throws SQLException {
        if (!payment.withdrawals().isEmpty() && !id.equals(takenIds.get(payment.number()))) {
            session.change(
                    TAKEN,
                    id,
                    payment.withdrawals().stream().map(Payment.Withdrawal::id).toArray(Long[]::new));
            takenIds.put(payment.number(), id);
        }
    }

    private void keep(final Payment payment) throws SQLException {
        if (payment.equals(open.get(payment.number()))) {
            return;
        }
        for (final Payment.Output output : payment.outputs()) {
            if (output.withdrawal() != null && !output.leftOut()) {
                session.change(
                        SIGNED,
                        payment.ids().toArray(String[]::new),
                        output.withdrawal().id(),
                        TimeUnit.NANOSECONDS.toMillis(output.withdrawal().timeNs()));
            }
        }
        open.put(payment.number(), payment);
    }

    private static String refusal(final NodeException failure) throws NodeException {
        if (failure.isRefusal()) {
            return failure.getMessage();
        }
        throw failure;
    }
}
