package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.ledger.cluster.TransactionCredits;
import io.unidatum.exchange.ledger.cluster.TransactionCredits.Credit;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.protocol.Decimal8;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides how much of a deposit may be credited. Two conditions must hold: every node reports the transfer, and the
 * address holds the funds and can move them. On Bitcoin, the output in the raw block proves the second.
 *
 * <p>A release by two operators accepts a transfer that only some nodes reported, or the part of it that arrived. It
 * never waives the second condition.
 */
final class DepositVerifier {
    static final String WRONG_RECORD = "the exchange has to check its record of it";
    static final String UNCONFIRMED = "the network's nodes do not confirm it yet";

    private static final String BOOKED_OTHERWISE = "its transaction has already been credited by other means";
    private static final String IMMOVABLE = "the token cannot be moved from the deposit address";

    private final NetworkSession session;
    private final DepositBacking backing;

    /**
     * The result of a check.
     *
     * @param missing the reported units that the chain does not back.
     * @param reason why the deposit is held, for the customer; null if the other units may be credited.
     * @param detail the explanation for operators.
     */
    record Verdict(BigInteger missing, String reason, String detail) {
        boolean isDoubtful() {
            return reason != null;
        }
    }

    DepositVerifier(final NetworkSession session, final ConfirmedBalances balances) {
        this.session = session;
        backing = new DepositBacking(session, balances);
    }

    /** Returns the verdict; empty if the deposit must wait for more blocks or for its address's history. */
    Optional<Verdict> verify(
            final OpenDeposit deposit, final NetworkAsset asset, final Head head, final Set<String> inFlight)
            throws SQLException, NodeException {
        final String fault = faultOfRecord(deposit, asset);
        if (fault != null) {
            return Optional.of(new Verdict(deposit.missing(), WRONG_RECORD, fault));
        }
        final Optional<Verdict> verdict = checkChain(deposit, asset, head, inFlight);
        return verdict.isEmpty() ? verdict : Optional.of(checkOtherCredits(deposit, asset, verdict.get()));
    }

    private Optional<Verdict> checkChain(
            final OpenDeposit deposit, final NetworkAsset asset, final Head head, final Set<String> inFlight)
            throws SQLException, NodeException {
        if (session.settings().isBitcoin()) {
            return Optional.of(checkReports(deposit, BigInteger.ZERO));
        }
        final Optional<DepositBacking.Backing> found = backing.measure(deposit, asset, head, inFlight);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        final Verdict reports =
                checkReports(deposit, deposit.units().subtract(found.get().units()));
        final Verdict funds = checkFunds(deposit, asset, found.get());
        return Optional.of(funds.isDoubtful() && !WRONG_RECORD.equals(reports.reason()) ? funds : reports);
    }

    /**
     * Holds a deposit whose transaction an operator or a custodian has booked, under another deposit id. Operators take
     * that credit back before they release it, because only the network's own credits are swept and spent.
     */
    private Verdict checkOtherCredits(final OpenDeposit deposit, final NetworkAsset asset, final Verdict verdict)
            throws SQLException {
        if (deposit.hold() == State.RELEASED && !verdict.isDoubtful()) {
            return verdict;
        }
        final String transaction = deposit.arrival().transaction();
        final List<Credit> credits = session.database()
                .unfenced()
                .byIndex(connection ->
                        TransactionCredits.find(connection, transaction, deposit.account(), asset.assetId()));
        final long booked = credits.stream()
                .filter(credit -> credit.source() != TransactionCredits.Source.NETWORK)
                .mapToLong(Credit::amount)
                .sum();
        if (booked == 0) {
            return verdict;
        }
        final String detail = "an operator or the custodian has booked " + Decimal8.format(booked) + " "
                + asset.asset() + " under the id of transaction " + transaction
                + ": take that off with 'exchange admin adjust' before you release it";
        return verdict.isDoubtful()
                ? new Verdict(verdict.missing(), verdict.reason(), verdict.detail() + "; also, " + detail)
                : new Verdict(verdict.missing(), BOOKED_OTHERWISE, detail);
    }

    private String faultOfRecord(final OpenDeposit deposit, final NetworkAsset asset) {
        if (asset.assetId() != deposit.assetId()) {
            return "the books have no " + asset.asset() + " with the asset_id " + asset.assetId();
        }
        final String id = HexFormat.of().formatHex(DepositRecords.id(session.settings(), deposit.arrival()));
        return session.addresses().belongs(deposit.address(), deposit.account())
                        && deposit.id().equals(id)
                ? null
                : "its account or its id is wrong: the database row was modified";
    }

    private Verdict checkReports(final OpenDeposit deposit, final BigInteger missing)
            throws SQLException, NodeException {
        if (deposit.hold() == State.RELEASED
                && !session.settings().isBitcoin()
                && DepositSeals.isSealed(session, deposit)) {
            return new Verdict(missing, null, null);
        }
        try {
            if (session.confirms(deposit.height(), deposit.arrival())) {
                return new Verdict(missing, null, null);
            }
        } catch (final NodeException ex) {
            if (ex.isTransient()) {
                throw ex;
            }
            return new Verdict(missing, UNCONFIRMED, ex.getMessage());
        }
        return new Verdict(
                missing,
                DepositSeals.isSealed(session, deposit) ? UNCONFIRMED : WRONG_RECORD,
                "block " + deposit.height() + " of one of the nodes does not have it");
    }

    private static Verdict checkFunds(
            final OpenDeposit deposit, final NetworkAsset asset, final DepositBacking.Backing found) {
        final BigInteger missing = deposit.units().subtract(found.units());
        final long amount = asset.amount(found.units()).orElse(0L);
        // A credit is final, so a release applies only if the backed amount is at least what the operators were shown.
        final boolean isReleased =
                deposit.hold() == State.RELEASED && amount > 0 && missing.compareTo(deposit.missing()) <= 0;
        // Anyone can send a deposit below the minimum at almost no cost, so its backed part needs no decision.
        final boolean isSmall = deposit.amountIn(asset) < asset.minimumAmount();
        if (amount < deposit.amountIn(asset) && !isReleased && !isSmall) {
            return new Verdict(
                    missing,
                    "only " + Decimal8.format(amount) + " " + asset.asset() + " of it has arrived",
                    "the balance of " + deposit.address() + " does not back transaction "
                            + deposit.arrival().transaction());
        }
        return found.blocker() == null
                ? new Verdict(missing, null, null)
                : new Verdict(
                        missing, IMMOVABLE, "a transfer from " + deposit.address() + " fails: " + found.blocker());
    }
}
