package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.payments.PaymentVersions.Version;
import io.unidatum.exchange.custody.session.FundsQueries;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.custody.vault.ActiveVault;
import io.unidatum.exchange.custody.vault.VaultClient;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.network.Broadcast;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Output;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.ethereum.EthereumAddress;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks every outgoing transaction from its signature until it is confirmed and recorded in the ledger. Each version
 * is stored before it is broadcast. Not thread safe.
 *
 * <p>The vault's file is authoritative. PostgreSQL stores the position from which to read it, so a restored database
 * finds every payment signed since the backup. Only sweeps, which pay no third party, are not in that file. A sweep's
 * number is negative, and its wallet is its account's id, negated.
 */
final class OpenPayments {
    private static final Logger LOGGER = LoggerFactory.getLogger(OpenPayments.class);
    private static final String SIGNED = """
            INSERT INTO network_payouts (network, transaction_ids, withdrawal_id, sent_version)
            SELECT ?, ?, withdrawal_id, 0 FROM withdrawals
            WHERE withdrawal_id = ? AND abs(extract(epoch FROM requested_at) * 1000 - ?) < 2
            ON CONFLICT (withdrawal_id) DO UPDATE SET transaction_ids = excluded.transaction_ids,
              sent_version = coalesce(network_payouts.sent_version, cardinality(network_payouts.transaction_ids))""";

    /** A restored database may lack a withdrawal that the newest version leaves out, but an older one pays. */
    private static final String LEFT_OUT = """
            INSERT INTO network_payouts (network, transaction_ids, withdrawal_id, sent_version)
            SELECT ?, ?, withdrawal_id, 0 FROM withdrawals
            WHERE withdrawal_id = ? AND abs(extract(epoch FROM requested_at) * 1000 - ?) < 2 AND state = 1
            ON CONFLICT DO NOTHING""";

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
    private final ActiveVault vault;
    private final UndonePayments undone;
    private final PaymentVersions versions;
    private final TreeMap<Long, Payment> open = new TreeMap<>();
    private final Map<String, Mined> mined = new HashMap<>();
    private final Map<Long, String> takenIds = new HashMap<>();
    private final Set<Long> released = new HashSet<>();
    private long next;
    private long recorded;
    private long lastSweep;
    private boolean isComplete;

    /** The version of a payment that was mined. */
    record Mined(String transaction, long height) {}

    OpenPayments(final NetworkSession session, final VaultClient vault) throws SQLException {
        this.session = session;
        this.vault = new ActiveVault(session.database(), vault);
        undone = new UndonePayments(session);
        next = session.list(FROM, row -> row.getLong(1)).get(0);
        recorded = next;
        versions = new PaymentVersions(session);
        versions.sweeps().forEach(sweep -> open.put(sweep.number(), sweep));
        lastSweep = open.isEmpty() ? 0 : open.firstKey();
    }

    /**
     * Updates which payments have been mined.
     *
     * @param queryVault whether to fetch new payments. They are always fetched if a response may have been
     *     lost.
     */
    void refresh(final Head head, final boolean queryVault) throws SQLException, NodeException {
        if (queryVault) {
            undone.report();
            open.keySet().removeIf(undone::isWrittenOff);
        }
        if (queryVault || !isComplete) {
            // A response that was lost may have held a new version of any open payment.
            final long first = isComplete ? next : oldest();
            isComplete = false;
            for (final Payment payment : list(session.name(), first)) {
                if (!isClosed(payment.number()) && !undone.isWrittenOff(payment.number())) {
                    keep(payment);
                }
                next = Math.max(next, payment.number() + 1);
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
        final long from = oldest();
        if (from != recorded) {
            session.change(DONE, from);
            recorded = from;
        }
    }

    static boolean isSweep(final Payment payment) {
        return payment.number() < 0;
    }

    /** Returns a name for messages that stays the same when the payment is replaced. */
    static String name(final Payment payment) {
        return "payment " + payment.ids().get(0);
    }

    /** Returns all open payments: the sweeps, and then the vault's payments, oldest first. */
    List<Payment> all() {
        return List.copyOf(open.values());
    }

    /** Returns the payments that are not yet mined, in the order of {@link #all}. */
    List<Payment> unmined() {
        return open.values().stream()
                .filter(payment -> mined(payment).isEmpty())
                .toList();
    }

    Optional<Mined> mined(final Payment payment) {
        return payment.ids().stream().map(mined::get).filter(Objects::nonNull).findFirst();
    }

    /** Whether the ledger has seen one of the vault's payments, and has finished with it. */
    boolean isClosed(final long number) {
        return number < next && !open.containsKey(number);
    }

    /** Returns the outcome of the last broadcast of a payment's newest version. */
    Broadcast.Outcome broadcast(final Payment payment) {
        return newest(payment).last().outcome();
    }

    /** Returns the error of that broadcast; null if a node accepted it. */
    String broadcastError(final Payment payment) {
        return newest(payment).last().reason();
    }

    /** Whether every node has refused the payment several times in a row. It can still be mined. */
    boolean isRefused(final Payment payment) {
        return newest(payment).isRefused();
    }

    /** See {@link PaymentVersions#wasJustCancelled}. */
    boolean wasJustCancelled(final String recipient, final String asset) throws SQLException {
        return versions.wasJustCancelled(recipient, asset);
    }

    UndonePayments undone() {
        return undone;
    }

    /**
     * Returns the version whose change another open payment spends. That version was once confirmed, and any other
     * would invalidate the later payment.
     */
    Optional<String> spentVersion(final Payment payment) {
        if (payment.coins().isEmpty()) {
            return Optional.empty();
        }
        return open.values().stream()
                .flatMap(other -> other.coins().stream())
                .map(coin -> coin.id().substring(0, coin.id().indexOf(':')))
                .filter(payment.ids()::contains)
                .findFirst();
    }

    /** Closes a payment that is confirmed, or a sweep that is given up. */
    void close(final Payment payment) throws SQLException {
        close(payment, mined(payment).map(Mined::height).orElse(null));
    }

    /** Closes a payment until a reorg replaces the block at the given height. */
    void close(final Payment payment, final Long height) throws SQLException {
        undone.remove(payment);
        versions.close(payment, height, recorded);
        open.remove(payment.number());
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
            isComplete &= ex.isDefinite();
            return refusal(ex);
        }
        if (!payment.exists()) {
            released.add(payment.withdrawals().get(0).id());
            return null;
        }
        send(action, payment);
        return null;
    }

    /**
     * Signs and broadcasts a new version of one of the vault's payments, like {@link #sign}.
     *
     * @param payment marks the outputs that the new version leaves out, besides the withdrawals that have ended.
     */
    String replace(final Payment payment, final PaymentRequest request) throws SQLException, NodeException {
        final List<Output> leftOut =
                payment.outputs().stream().filter(Output::leftOut).toList();
        request.number = payment.number();
        request.withdrawals = leftOut.stream()
                .map(Output::withdrawal)
                .filter(Objects::nonNull)
                .map(Payment.Withdrawal::id)
                .toList();
        return sign(leftOut.isEmpty() ? "raise" : "cancel", request);
    }

    /**
     * Signs and broadcasts a sweep, like {@link #sign}.
     *
     * @param before the sweep that it replaces; null if there is none.
     */
    String sweep(final PaymentRequest request, final Output output, final Payment before)
            throws SQLException, NodeException {
        final String raw;
        try {
            raw = vault.call("sweep", request, String.class).get(0);
        } catch (final NodeException ex) {
            return refusal(ex);
        }
        final HexFormat hex = HexFormat.of();
        final String id = "0x" + hex.formatHex(EthereumAddress.keccak(hex.parseHex(raw, 2, raw.length())));
        final long nowMs = System.currentTimeMillis();
        lastSweep = Math.min(-nowMs, lastSweep - 1);
        send(
                "sweep",
                new Payment(
                        before == null ? lastSweep : before.number(),
                        session.name(),
                        -request.account,
                        request.nonce,
                        List.of(),
                        List.of(output),
                        Stream.concat(before == null ? Stream.empty() : before.ids().stream(), Stream.of(id))
                                .toList(),
                        raw,
                        request.price,
                        request.price.total(),
                        nowMs));
        return null;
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
        } while (all.addAll(vault.list(request)));
        return all;
    }

    /** Broadcasts a payment's newest version. */
    void post(final Payment payment) throws SQLException {
        post(payment, versions.newest(payment));
    }

    /** Broadcasts the newest version that leaves nothing out. It counts as refused if none is stored. */
    Broadcast.Outcome postComplete(final Payment payment) throws SQLException {
        final Optional<Version> complete = payment.ids().stream()
                .flatMap(id -> versions.find(id).stream())
                .filter(version -> !version.omits())
                .reduce((older, newer) -> newer);
        return complete.isPresent() ? post(payment, complete.get()) : Broadcast.Outcome.REFUSED;
    }

    /** Broadcasts the version with this id. Returns the reason if no node takes it, or else null. */
    String postVersion(final Payment payment, final String id) throws SQLException {
        final Version newest = versions.newest(payment);
        final Optional<Version> version = newest.id().equals(id) ? Optional.of(newest) : versions.find(id);
        if (version.isEmpty()) {
            return "its version " + id + " is not stored";
        }
        post(payment, version.get());
        return versions.find(id).orElseThrow().last().reason();
    }

    /** Returns the item under which an output's withdrawal is held. */
    HeldItem heldItem(final Output output) {
        final Payment.Withdrawal withdrawal = output.withdrawal();
        return HeldItem.withdrawal(
                withdrawal.id(), session.name(), withdrawal.account(), output.asset(), withdrawal.amount());
    }

    private long oldest() {
        return Math.min(next, Objects.requireNonNullElse(open.ceilingKey(0L), next));
    }

    /** The caller's copy of a payment may be older than a replacement. */
    private Version newest(final Payment payment) {
        return versions.newest(open.getOrDefault(payment.number(), payment));
    }

    private void send(final String action, final Payment payment) throws SQLException {
        keep(payment);
        post(payment);
        LOGGER.info(
                "event=payment_sent network={} action={} number={} transaction={} withdrawals={} fee={} taken={}",
                session.name(),
                action,
                payment.number(),
                newest(payment).id(),
                payment.withdrawals().stream().map(Payment.Withdrawal::id).toList(),
                payment.fee(),
                broadcastError(payment) == null);
    }

    private Broadcast.Outcome post(final Payment payment, final Version version) throws SQLException {
        final Broadcast.Outcome outcome = versions.post(version);
        if (outcome == Broadcast.Outcome.TAKEN) {
            onTaken(payment, version.id());
        } else {
            takenIds.remove(payment.number());
        }
        return outcome;
    }

    /**
     * Records the transaction id for customers, who see it only after a node has accepted the transaction, and ends any
     * hold that a refusal has caused.
     */
    private void onTaken(final Payment payment, final String id) throws SQLException {
        if (payment.withdrawals().isEmpty() || id.equals(takenIds.get(payment.number()))) {
            return;
        }
        final Long[] ids =
                payment.withdrawals().stream().map(Payment.Withdrawal::id).toArray(Long[]::new);
        session.database().change(connection -> {
            Sql.change(connection, TAKEN, session.name(), id, ids);
            for (final Output output : payment.outputs()) {
                HeldItems.clear(connection, heldItem(output));
            }
        });
        takenIds.put(payment.number(), id);
    }

    private void keep(final Payment payment) throws SQLException {
        final Payment before = open.get(payment.number());
        if (payment.equals(before)) {
            return;
        }
        versions.add(payment, before);
        for (final Output output : payment.outputs()) {
            if (output.withdrawal() != null) {
                session.change(
                        output.leftOut() ? LEFT_OUT : SIGNED,
                        payment.ids().toArray(String[]::new),
                        output.withdrawal().id(),
                        TimeUnit.NANOSECONDS.toMillis(output.withdrawal().timeNs()));
            }
        }
        open.put(payment.number(), payment);
    }

    private static String refusal(final NodeException failure) throws NodeException {
        if (failure.isDefinite()) {
            return failure.getMessage();
        }
        throw failure;
    }
}
