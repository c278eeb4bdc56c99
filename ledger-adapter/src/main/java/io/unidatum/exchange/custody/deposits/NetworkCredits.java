package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.ledger.cluster.AdapterCommand;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.cluster.DepositLookup;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.OperatorChecks.Decision;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Credits a network's confirmed deposits, each under an id that the cluster never accepts twice. A deposit that does
 * not pass {@link DepositVerifier} is held and retried, while the others proceed. Not thread safe.
 */
public final class NetworkCredits {
    private static final Logger LOGGER = LoggerFactory.getLogger(NetworkCredits.class);
    private static final String LOST = "lost";
    private static final String NO_ANSWER = "no answer about ";

    /** A step stops processing deposits after this time, because payouts run on the same thread. */
    private static final long MAX_STEP_NS = TimeUnit.SECONDS.toNanos(2);

    /** Held deposits come last, so that they cannot delay the others. */
    private static final String DUE = OpenDeposit.SELECT + """
            AND d.state = 'due' AND d.decision IS DISTINCT FROM 'waiting' AND d.asset = ANY (?) AND %s
            ORDER BY CASE h.state WHEN 'held' THEN h.checked_at END NULLS FIRST, d.block_height
            LIMIT 1000""".formatted(HeldItems.IS_DUE);

    /**
     * Takes the credited amount from the ledger, since a restored database may lack the record of a partial release.
     */
    private static final String BOOKED = """
            UPDATE network_deposits d SET state = 'credited', reason = NULL, amount = least(d.amount, l.amount),
              missing_units = CASE WHEN d.missing_units = 0 AND l.amount < d.amount
                THEN d.units - div(d.units * l.amount, d.amount) ELSE d.missing_units END
            FROM deposits l WHERE d.network = ? AND d.state = 'due' AND l.deposit_id = d.deposit_id
            RETURNING encode(d.deposit_id, 'hex')""";

    private static final String OPEN = """
            SELECT count(*) FILTER (WHERE state = 'due'), count(*) FILTER (WHERE state = 'lost')
            FROM network_deposits WHERE network = ? AND state IN ('due', 'lost')""";
    private static final String ANY_OPEN =
            "SELECT FROM network_deposits WHERE network = ? AND state IN ('due', 'lost') LIMIT 1";
    private static final String UNCLAIMED = """
            UPDATE network_deposits SET state = 'unclaimed', reason = coalesce(reason, u.why)
            FROM (SELECT ?::text AS name, ?::text AS why) u
            WHERE network = u.name AND deposit_id = decode(?, 'hex') AND state = 'due'""";

    /** Rejections that a retry cannot resolve. */
    private static final Set<RejectReason> FINAL =
            EnumSet.of(RejectReason.UNKNOWN_ACCOUNT, RejectReason.RESERVED_ACCOUNT, RejectReason.BALANCE_OVERFLOW);

    private final NetworkSession session;
    private final NetworkSettings settings;
    private final ClusterCommands commands;
    private final ConfirmedBalances balances;
    private final DepositTiers tiers;
    private final DepositVerifier verifier;
    private final DepositChecks checks;
    private final HeldDeposits held;
    private final SmallDeposits small;
    private final FlowAttribution attribution;
    private final Map<String, String> unclaimed = new HashMap<>();

    /** The amounts that were sent but are not in the ledger yet. They are retried unchanged, and never held. */
    private final Map<String, Long> inFlight = new HashMap<>();

    private final Map<String, Long> postponedUntilMs = new HashMap<>();
    private Head decided;
    private List<NetworkAsset> decidedAssets;
    private long due;

    public NetworkCredits(
            final NetworkSession session, final ClusterCommands commands, final ConfirmedBalances balances) {
        this.session = session;
        settings = session.settings();
        this.commands = commands;
        this.balances = balances;
        tiers = new DepositTiers(session);
        verifier = new DepositVerifier(session, balances);
        checks = new DepositChecks(session);
        held = new HeldDeposits(session);
        small = new SmallDeposits(session, balances);
        attribution = new FlowAttribution(session);
    }

    /** The number of deposits that are to be credited. */
    public long due() {
        return due;
    }

    /**
     * Runs one step after the scan reaches the tip. {@code news} is true if blocks were recorded since the last step.
     */
    public int doWork(final Head head, final boolean news, final long nowMs) throws SQLException {
        int work = commands.collect(this::onOutcome);
        checks.collect();
        for (final Map.Entry<String, String> each : unclaimed.entrySet()) {
            session.change(UNCLAIMED, each.getValue(), each.getKey());
            inFlight.remove(each.getKey());
        }
        unclaimed.clear();
        final List<NetworkAsset> usable = session.usableAssets();
        final boolean hasChanged = news || !head.equals(decided) || !usable.equals(decidedAssets);
        final List<OpenDeposit> unconfirmed = hasChanged ? tiers.promote(head) : List.of();
        decided = head;
        decidedAssets = usable;
        if (!settings.isBitcoin()) {
            balances.prepare(unconfirmed, head);
            work += attribution.doWork(nowMs);
            work += small.doWork(head, inFlight.keySet(), nowMs);
        }
        if (mayCredit()) {
            work += creditDue(head, nowMs);
        }
        held.report(nowMs);
        return work;
    }

    /** Marks deposits found in the ledger as credited. Returns true if some are due and none was lost to a reorg. */
    private boolean mayCredit() throws SQLException {
        final long[] open = session.hasAny(ANY_OPEN) ? session.database().byIndex(this::bookAndCount) : new long[2];
        due = open[0];
        if (open[1] > 0) {
            session.alarm(
                    LOST,
                    Plural.of(open[1], "deposit that was credited is", "deposits that were credited are")
                            + " no longer on the chain, which has replaced some blocks: nothing is credited until"
                            + " all are there again. See "
                            + "'exchange manual networks#troubleshooting'");
            // Deposits verified before the reorg must be verified again.
            inFlight.clear();
            return false;
        }
        session.alerts().clear(LOST);
        return due > 0;
    }

    /** Returns the numbers of deposits that remain due, and that are lost. */
    private long[] bookAndCount(final Connection connection) throws SQLException {
        Sql.each(connection, BOOKED, row -> inFlight.remove(row.getString(1)), settings.name());
        return Sql.find(connection, OPEN, row -> new long[] {row.getLong(1), row.getLong(2)}, settings.name());
    }

    private int creditDue(final Head head, final long nowMs) throws SQLException {
        final long beganNs = System.nanoTime();
        final String[] listed =
                session.usableAssets().stream().map(NetworkAsset::asset).toArray(String[]::new);
        postponedUntilMs.values().removeIf(untilMs -> untilMs <= nowMs);
        int work = 0;
        for (final OpenDeposit deposit : session.list(DUE, OpenDeposit::read, listed, session.context().roundMs)) {
            if (commands.mayBeSent(deposit.id(), nowMs) && !postponedUntilMs.containsKey(deposit.id())) {
                work += credit(deposit, head, nowMs);
            }
            if (System.nanoTime() - beganNs > MAX_STEP_NS) {
                break;
            }
        }
        if (commands.problem() != null) {
            session.waits("credits", commands.problem());
        }
        return work;
    }

    private int credit(final OpenDeposit deposit, final Head head, final long nowMs) throws SQLException {
        final NetworkAsset asset = settings.asset(deposit.arrival().asset());
        if (deposit.hold() == State.REJECTED || Decision.REFUSED.text().equals(deposit.decision())) {
            unclaimed.put(deposit.id(), "refused by the operator");
            return 1;
        }
        if (!tiers.isConfirmed(deposit, asset, head) || checks.isWaiting(deposit)) {
            return 0;
        }
        if (!inFlight.containsKey(deposit.id())) {
            // Verify the deposit before screening, so that the operator's program sees the true amount. It is verified
            // again once the program has responded.
            final Optional<BigInteger> units = verify(deposit, asset, head, nowMs);
            if (units.isEmpty()) {
                return 0;
            }
            session.refreshScales();
            if (!session.scales().agree(asset)) {
                return 0;
            }
            final Optional<Long> amount = asset.amount(units.get());
            if (amount.isEmpty()) {
                unclaimed.put(deposit.id(), RejectReason.BALANCE_OVERFLOW.name());
                return 1;
            }
            if (amount.get() == 0) {
                small.putBack(deposit);
                return 1;
            }
            if (checks.areNeeded(deposit)) {
                checks.submit(deposit, asset, units.get());
                return 1;
            }
            balances.forget(deposit);
            inFlight.put(deposit.id(), amount.get());
        }
        final byte[] id = HexFormat.of().parseHex(deposit.id());
        final DepositLookup lookup = session.database().byIndex(connection -> DepositLookup.of(connection, id));
        final AdapterCommand command = AdapterCommands.convertedDeposit(
                deposit.account(),
                asset.assetId(),
                inFlight.get(deposit.id()),
                id,
                lookup.checkedSequence(),
                asset.scale(),
                "");
        // An earlier release sent the same deposit without a scale, so its request must have another id.
        return commands.send(deposit.id(), command, lookup.requestId(deposit.id() + " " + asset.scale()), nowMs);
    }

    /** Returns the units to credit; empty if the deposit waits or is held. */
    private Optional<BigInteger> verify(
            final OpenDeposit deposit, final NetworkAsset asset, final Head head, final long nowMs)
            throws SQLException {
        final Optional<DepositVerifier.Verdict> verdict;
        try {
            verdict = verifier.verify(deposit, asset, head, inFlight.keySet());
        } catch (final NodeException ex) {
            onNodeFailure(deposit, ex, nowMs);
            return Optional.empty();
        }
        session.alerts().clear(NO_ANSWER + deposit.id());
        if (verdict.isEmpty()) {
            postponedUntilMs.put(deposit.id(), nowMs + session.context().retryMs);
            return Optional.empty();
        }
        if (held.record(deposit, verdict.get())) {
            session.alerts().clear(deposit.id());
            return Optional.of(deposit.units().subtract(verdict.get().missing()));
        }
        if (verdict.get().missing().signum() > 0) {
            balances.forget(deposit);
        }
        return Optional.empty();
    }

    /** A node failure is not evidence against the deposit. It undoes no release, and only a permanent one holds it. */
    private void onNodeFailure(final OpenDeposit deposit, final NodeException failure, final long nowMs)
            throws SQLException {
        if (deposit.hold() == State.RELEASED || failure.isTransient()) {
            postponedUntilMs.put(deposit.id(), nowMs + session.context().roundMs);
            session.waits(
                    NO_ANSWER + deposit.id(), "deposit " + deposit.id() + " waits for a node: " + failure.getMessage());
        } else {
            held.record(
                    deposit,
                    new DepositVerifier.Verdict(deposit.missing(), DepositVerifier.UNCONFIRMED, failure.getMessage()));
        }
    }

    private void onOutcome(final String id, final CommandResult result) {
        final RejectReason reason = result.rejectReason();
        if (result.accepted()) {
            LOGGER.info(
                    "event=deposit_credited network={} deposit={} account={} sequence={}",
                    settings.name(),
                    id,
                    result.account(),
                    result.lastSequence());
        } else if (FINAL.contains(reason)) {
            LOGGER.error(
                    "event=deposit_unclaimed network={} deposit={} account={} reason={}",
                    settings.name(),
                    id,
                    result.account(),
                    reason);
            unclaimed.put(id, reason.name());
        } else if (reason == RejectReason.DEPOSIT_NOT_CHECKED) {
            commands.problem("deposits wait until the ledger has caught up with the journal");
        } else if (reason != RejectReason.DUPLICATE_DEPOSIT) {
            commands.problem("the cluster refuses deposits: " + reason
                    + (reason == RejectReason.NOT_AUTHORISED
                            ? ". Give the adapter's key its role: exchange admin principal adapter PUBLIC_KEY"
                            : ""));
        }
    }
}
