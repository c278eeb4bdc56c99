package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.custody.withdrawals.OpenItems;
import io.unidatum.exchange.custody.withdrawals.WithdrawalClaims;
import io.unidatum.exchange.ledger.cluster.LedgerBarrier;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.address.Destination;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.order.EndWithdrawalEncoder;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Selects the withdrawals that a network must pay. A delayed withdrawal does not block others. Not thread safe. */
final class DueWithdrawals {
    /** The retry delay of a held withdrawal grows by one round after each attempt, up to this number of rounds. */
    private static final int MAX_HELD_ROUNDS = 30;

    /** {@code WithdrawalRefunds} ends the stopped withdrawals that this network has never claimed. */
    private static final String UNPAID = """
            SELECT withdrawal_id, account_id, asset, amount, address, obstacles = '{}', wait_reason, held_state,
              stop_reason
            FROM open_withdrawals
            WHERE asset = ANY (?) AND payer = 'adapter' AND NOT is_signed
              AND CASE WHEN stop_reason IS NULL THEN check_state = 'accepted' ELSE may_be_paid END
            ORDER BY withdrawal_id LIMIT 100000""";

    private final NetworkSession session;
    private final OpenPayments payments;
    private final PaymentFinalizer ends;
    private final LedgerBarrier barrier;
    private final OpenItems open;
    private final Map<Long, Long> notBeforeMs = new HashMap<>();
    private final Map<String, BigDecimal> owed = new HashMap<>();
    private final Set<Long> waiting = new HashSet<>();
    private final Set<Long> stopped = new HashSet<>();
    private final Map<Long, Integer> heldRounds = new HashMap<>();
    private boolean isLedgerBehind;

    DueWithdrawals(
            final NetworkSession session,
            final OpenPayments payments,
            final PaymentFinalizer ends,
            final LedgerBarrier barrier) {
        this.session = session;
        this.payments = payments;
        this.ends = ends;
        this.barrier = barrier;
        open = new OpenItems(OpenItems.WITHDRAWALS, session.context().pollMs);
    }

    /**
     * A withdrawal from the ledger that this network can pay.
     *
     * @param wasRefused whether the last attempt ended without the vault's signature.
     */
    record Due(
            long id,
            long account,
            NetworkAsset asset,
            BigInteger units,
            String address,
            boolean wasRefused,
            boolean isHeld) {}

    private record Row(
            long id,
            long account,
            String asset,
            long amount,
            String address,
            boolean isPayable,
            String waitReason,
            String hold,
            String stopReason) {
        boolean is(final HeldItem.State state) {
            return state.text().equals(hold);
        }
    }

    /** Returns the number of withdrawals that could not be paid at their last attempt. */
    int waiting() {
        return waiting.size();
    }

    /** Returns the next batch of withdrawals to pay, and refunds those that are stopped or can never be paid. */
    List<Due> next(final Wallets wallets, final long nowMs) throws SQLException, NodeException {
        final List<Row> rows = new ArrayList<>(open.list(session.database(), nowMs, this::unpaid));
        final Set<Long> ids = rows.stream().map(Row::id).collect(Collectors.toSet());
        waiting.stream().filter(id -> !ids.contains(id)).forEach(id -> session.alerts()
                .clear("withdrawal " + id));
        waiting.retainAll(ids);
        notBeforeMs.keySet().retainAll(ids);
        heldRounds.keySet().retainAll(ids);
        stopped.retainAll(ids);
        for (final Row row : rows) {
            final boolean isJustStopped = row.stopReason() != null && stopped.add(row.id());
            if (isJustStopped || !row.is(HeldItem.State.HELD) && heldRounds.remove(row.id()) != null) {
                notBeforeMs.remove(row.id());
            }
        }
        // New withdrawals come first, then retries in the order in which they became due.
        rows.sort(Comparator.comparing(row -> notBeforeMs.getOrDefault(row.id(), Long.MIN_VALUE)));
        owed.clear();
        final Map<Long, Integer> inFlight = inFlightByAccount();
        isLedgerBehind = false;
        if (!rows.isEmpty()) {
            session.refreshScales();
        }
        final List<Due> due = new ArrayList<>();
        for (final Row row : rows) {
            if (!isPaidHere(row)) {
                continue;
            }
            final boolean isRetryDue = notBeforeMs.getOrDefault(row.id(), nowMs) <= nowMs;
            if (row.stopReason() != null) {
                if (isRetryDue) {
                    fail(row.id(), row.account(), row.stopReason(), nowMs);
                }
                continue;
            }
            owed.merge(row.asset(), BigDecimal.valueOf(row.amount(), Decimal8.DECIMALS), BigDecimal::add);
            if (row.isPayable()
                    && session.settings().withdrawals()
                    && due.size() < wallets.maxWithdrawals()
                    && isRetryDue
                    && inFlight.merge(row.account(), 1, Integer::sum) <= wallets.maxInFlight()) {
                take(row, wallets, nowMs).ifPresent(due::add);
            }
        }
        return due;
    }

    /**
     * Returns the amount to move to the cold address. Funds for pending withdrawals are kept. If the rest exceeds the
     * maximum, it is reduced to half the maximum, so that not every deposit triggers a transfer and its fee.
     */
    BigInteger excess(final NetworkAsset asset, final BigInteger units) {
        if (asset.hotMaximum() == null
                || session.own().cold() == null
                || !session.scales().agree(asset)) {
            return BigInteger.ZERO;
        }
        final BigInteger maximum = asset.units(asset.hotMaximum());
        final BigInteger spare = units.subtract(asset.units(owed.getOrDefault(asset.asset(), BigDecimal.ZERO)));
        return spare.compareTo(maximum) > 0 ? spare.subtract(maximum.shiftRight(1)) : BigInteger.ZERO;
    }

    /** Records why a withdrawal is delayed, and schedules a retry for the next round. */
    void waits(final Due withdrawal, final WaitReason reason, final String detail, final long nowMs)
            throws SQLException {
        clearHold(withdrawal);
        reason.record(session.database(), withdrawal.id());
        waits(withdrawal.id(), amount(withdrawal) + " waits: " + detail, nowMs);
    }

    /** Postpones a withdrawal whose request got no response, so that others are tried first. */
    void postpone(final Due withdrawal, final long nowMs) throws SQLException {
        WaitReason.NETWORK.record(session.database(), withdrawal.id());
        notBeforeMs.put(withdrawal.id(), nowMs + session.context().roundMs);
    }

    /** Holds a withdrawal until a later attempt succeeds, or two operators decide. */
    void hold(final Due withdrawal, final String reason, final String detail, final long nowMs) throws SQLException {
        session.database().transact(connection -> {
            if (!withdrawal.isHeld()) {
                HeldItems.reopen(connection, item(withdrawal));
            }
            HeldItems.hold(connection, item(withdrawal), reason, detail);
            return null;
        });
        final int rounds = Math.min(MAX_HELD_ROUNDS, heldRounds.merge(withdrawal.id(), 1, Integer::sum));
        final long pauseMs = rounds * session.context().roundMs;
        waiting.add(withdrawal.id());
        notBeforeMs.put(withdrawal.id(), nowMs + pauseMs);
        final String about = "withdrawal " + withdrawal.id();
        session.alerts()
                .waits(
                        about,
                        about + amount(withdrawal) + " is held: " + detail,
                        pauseMs + session.context().alertExpiryMs);
    }

    /** Returns those of the withdrawals that may still be paid. Call this immediately before they are signed. */
    List<Due> claim(final List<Due> withdrawals) throws SQLException {
        final List<Due> claimed = new ArrayList<>();
        // One timeout is enough for a round.
        isLedgerBehind = isLedgerBehind || !withdrawals.isEmpty() && !barrier.await();
        if (isLedgerBehind) {
            return claimed;
        }
        for (final Due withdrawal : withdrawals) {
            if (session.database().byIndex(connection -> WithdrawalClaims.forAdapter(connection, withdrawal.id()))
                    && clearHold(withdrawal)) {
                claimed.add(withdrawal);
            }
        }
        return claimed;
    }

    /** Clears any hold. Returns false if operators have decided meanwhile, in which case nothing must be signed. */
    private boolean clearHold(final Due withdrawal) throws SQLException {
        return !withdrawal.isHeld()
                || session.database().transact(connection -> HeldItems.clear(connection, item(withdrawal)));
    }

    /** Refunds a withdrawal that the network cannot pay. The reason may quote a node, and is shortened. */
    void refuse(final long id, final long account, final String why, final long nowMs)
            throws SQLException, NodeException {
        fail(id, account, why.substring(0, Math.min(EndWithdrawalEncoder.reasonLength(), why.length())), nowMs);
    }

    /** Refunds a withdrawal unless the vault signed a payment, which PostgreSQL may lack after a crash or a restore. */
    private void fail(final long id, final long account, final String why, final long nowMs)
            throws SQLException, NodeException {
        final String doubt = payments.mayBePaid(id);
        if (doubt == null) {
            ends.fail(id, account, why, nowMs);
            notBeforeMs.put(id, nowMs + session.context().retryMs);
        } else {
            WaitReason.REFUND.record(session.database(), id);
            waits(id, " is not refunded: " + doubt, nowMs);
        }
    }

    private void waits(final long id, final String message, final long nowMs) {
        waiting.add(id);
        notBeforeMs.put(id, nowMs + session.context().roundMs);
        session.waits("withdrawal " + id, "withdrawal " + id + message);
    }

    private HeldItem item(final Due withdrawal) {
        final NetworkAsset asset = withdrawal.asset();
        return HeldItem.withdrawal(
                withdrawal.id(),
                session.name(),
                withdrawal.account(),
                asset.asset(),
                asset.amount(withdrawal.units()).orElseThrow());
    }

    private static String amount(final Due withdrawal) {
        return " of " + withdrawal.asset().text(withdrawal.units()) + " "
                + withdrawal.asset().asset();
    }

    private List<Row> unpaid(final Connection connection) throws SQLException {
        final Object assets =
                session.settings().assets().stream().map(NetworkAsset::asset).toArray(String[]::new);
        return Sql.list(
                connection,
                UNPAID,
                row -> new Row(
                        row.getLong(1),
                        row.getLong(2),
                        row.getString(3),
                        row.getLong(4),
                        row.getString(5),
                        row.getBoolean(6),
                        row.getString(7),
                        row.getString(8),
                        row.getString(9)),
                assets);
    }

    private Map<Long, Integer> inFlightByAccount() {
        final Map<Long, Integer> counts = new HashMap<>();
        for (final Payment payment : payments.all()) {
            // FailedPayouts sees a cancelled payout only once it is refunded.
            if (payments.mined(payment).isEmpty() || payment.outputs().get(0).leftOut()) {
                payment.withdrawals().forEach(withdrawal -> counts.merge(withdrawal.account(), 1, Integer::sum));
            }
        }
        return counts;
    }

    private boolean isPaidHere(final Row row) {
        return session.name()
                .equals(Destination.parse(row.address())
                        .among(session.context().networks, row.asset())
                        .name());
    }

    private Optional<Due> take(final Row row, final Wallets wallets, final long nowMs)
            throws SQLException, NodeException {
        final NetworkSettings settings = session.settings();
        final Destination destination = Destination.parse(row.address());
        final NetworkAsset asset = settings.asset(row.asset());
        final String recipient = destination.on(settings).orElse(null);
        final BigInteger units = asset.units(row.amount()).orElse(null);
        final Optional<String> mismatch = session.scales().mismatch(asset);
        final String blocker;
        if (payments.isReleased(row.id())) {
            blocker = "it could not be paid when it was first tried";
        } else if (recipient == null) {
            blocker = "not an address of " + settings.name();
        } else if (mismatch.isPresent()) {
            // The vault would refuse it too, but the checks of the amount below could refund it for a false reason.
            WaitReason.NETWORK.record(session.database(), row.id());
            waits(row.id(), " waits: " + mismatch.get(), nowMs);
            return Optional.empty();
        } else if (units == null) {
            blocker = asset.asset() + " has only " + Plural.of(asset.places(), "decimal") + " there";
        } else if (wallets.isTooSmall(units)) {
            blocker = "too little for " + settings.name();
        } else if (wallets.isTooLarge(units)) {
            blocker = "too much for " + settings.name();
        } else if (isOwn(recipient)) {
            blocker = "the address is a wallet of the exchange itself";
        } else {
            blocker = Destination.hazard(
                            recipient,
                            settings.assets().stream()
                                    .map(NetworkAsset::contract)
                                    .toList())
                    .orElse(null);
        }
        if (blocker != null) {
            refuse(row.id(), row.account(), blocker, nowMs);
            return Optional.empty();
        }
        final boolean wasRefused = WaitReason.SIGNATURE.text().equals(row.waitReason());
        final Due due =
                new Due(row.id(), row.account(), asset, units, recipient, wasRefused, row.is(HeldItem.State.HELD));
        if (!row.is(HeldItem.State.RELEASED) && FailedPayouts.areTooMany(session, row.account(), asset)) {
            hold(
                    due,
                    "earlier withdrawals have failed on the network",
                    "account " + row.account() + " has reached its bound on failed payouts",
                    nowMs);
            return Optional.empty();
        }
        return Optional.of(due);
    }

    private boolean isOwn(final String address) throws SQLException {
        return session.own().all().contains(address)
                || !session.list("SELECT 1 FROM network_addresses WHERE network = ? AND address = ?", row -> 1, address)
                        .isEmpty();
    }
}
