package io.unidatum.exchange.custody;

import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Confirmations;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.OperatorChecks;
import io.unidatum.exchange.runtime.OperatorChecks.Answer;
import io.unidatum.exchange.runtime.OperatorChecks.Decision;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a network's deposits credited once their blocks are certain, each under an id of its own, which the cluster
 * credits once, for ever. Every deposit is read from each node again before that, so that no row in PostgreSQL creates
 * money. Not thread safe.
 */
final class NetworkCredits {
    private static final Logger LOGGER = LoggerFactory.getLogger(NetworkCredits.class);
    private static final int MAX_ASKED = 16;
    private static final String LOST = "lost";
    private static final String ROWS = """
            SELECT encode(deposit_id, 'hex'), account_id, block_height, transaction_id, address, asset, units, is_mined,
              decision, (SELECT asset_id FROM assets WHERE name = asset)
            FROM network_deposits WHERE network = ? AND state =\s""";
    private static final String SEEN = ROWS + "'seen' ORDER BY block_height";
    private static final String DUE =
            ROWS + "'due' AND decision IS DISTINCT FROM 'waiting' ORDER BY block_height LIMIT 1000";
    private static final String CERTAIN = """
            UPDATE network_deposits SET state = CASE WHEN amount < ? THEN 'small' ELSE 'due' END
            WHERE deposit_id = decode(?, 'hex')""";
    private static final String ENOUGH = """
            WITH own AS (SELECT * FROM network_deposits WHERE account_id = ? AND network = ? AND asset = ?
              AND (state = 'small' OR deposit_id = decode(?, 'hex')))
            UPDATE network_deposits SET state = 'due'
            WHERE deposit_id IN (SELECT deposit_id FROM own) AND (SELECT sum(amount) FROM own) >= ?""";
    private static final String BOOKED = """
            UPDATE network_deposits d SET state = 'credited', reason = NULL WHERE network = ? AND state = 'due'
              AND EXISTS (SELECT FROM deposits l WHERE l.deposit_id = d.deposit_id)""";
    private static final String OPEN = """
            SELECT count(*) FILTER (WHERE state = 'due'), count(*) FILTER (WHERE state = 'lost')
            FROM network_deposits WHERE network = ? AND state IN ('due', 'lost')""";
    private static final String DECIDED = """
            UPDATE network_deposits SET (decision, reason, decided_by) = (d.decision, nullif(d.reason, ''), 'checks')
            FROM (SELECT ?::text AS name, ?::text AS decision, ?::text AS reason) d
            WHERE network = d.name AND deposit_id = decode(?, 'hex')""";
    private static final String UNCLAIMED = """
            UPDATE network_deposits SET state = 'unclaimed', reason = coalesce(reason, u.why)
            FROM (SELECT ?::text AS name, ?::text AS why) u
            WHERE network = u.name AND deposit_id = decode(?, 'hex') AND state = 'due'""";

    /** What will not become otherwise by asking again. */
    private static final Set<RejectReason> FINAL =
            EnumSet.of(RejectReason.UNKNOWN_ACCOUNT, RejectReason.RESERVED_ACCOUNT, RejectReason.BALANCE_OVERFLOW);

    private final NetworkSession session;
    private final NetworkSettings settings;
    private final ClusterCommands commands;
    private final Map<String, String> unclaimed = new HashMap<>();
    private final Map<String, CompletableFuture<Answer>> asked = new HashMap<>();
    private final Map<String, Long> doubtedUntilMs = new HashMap<>();
    private Head decided;
    private long due;

    NetworkCredits(final NetworkSession session, final ClusterCommands commands) {
        this.session = session;
        settings = session.settings();
        this.commands = commands;
    }

    /** The number of deposits that are to be credited. */
    long due() {
        return due;
    }

    /** One step, once the chain was read to its end; it is news if blocks were read since the last one. */
    int doWork(final Head head, final boolean news, final long nowMs) throws SQLException, NodeException {
        int work = commands.collect(this::onOutcome);
        for (final Map.Entry<String, String> each : unclaimed.entrySet()) {
            session.change(UNCLAIMED, each.getValue(), each.getKey());
        }
        unclaimed.clear();
        if (news || !head.equals(decided)) {
            decide(head);
            decided = head;
        }
        final long[] open = session.database().byIndex(connection -> {
            Sql.change(connection, BOOKED, settings.name());
            return Sql.find(connection, OPEN, row -> new long[] {row.getLong(1), row.getLong(2)}, settings.name());
        });
        due = open[0];
        if (open[1] > 0) {
            session.alarm(
                    LOST,
                    open[1] + " deposits that were credited are no longer on the chain, which has replaced their"
                            + " blocks: nothing is credited until they are there again. See "
                            + "'exchange manual networks#troubleshooting'");
            return work;
        }
        session.troubles().over(LOST);
        if (due == 0) {
            asked.clear();
            return work;
        }
        doubtedUntilMs.values().removeIf(untilMs -> untilMs <= nowMs);
        for (final Deposit deposit : session.list(DUE, Deposit::read)) {
            if (commands.mayBeSent(deposit.id(), nowMs) && !doubtedUntilMs.containsKey(deposit.id())) {
                work += credit(deposit, head, nowMs);
            }
        }
        if (commands.trouble() != null) {
            session.waits("credits", commands.trouble());
        }
        return work;
    }

    /** Small ones are due once a further deposit brings them to the minimum. */
    private void decide(final Head head) throws SQLException {
        for (final Deposit seen : session.list(SEEN, Deposit::read)) {
            final NetworkAsset asset = settings.asset(seen.arrival().asset());
            if (asset != null && isCertain(seen, asset, head)) {
                final long minimum = asset.minimumAmount();
                session.database()
                        .byIndex(connection -> Sql.change(connection, CERTAIN, minimum, seen.id())
                                + Sql.change(
                                        connection,
                                        ENOUGH,
                                        seen.account(),
                                        settings.name(),
                                        asset.asset(),
                                        seen.id(),
                                        minimum));
            }
        }
    }

    private boolean isCertain(final Deposit deposit, final NetworkAsset asset, final Head head) {
        final long amount = asset.amount(deposit.arrival().units()).orElse(Long.MAX_VALUE);
        return settings.confirmations(asset).areMet(head, deposit.height(), amount)
                && (!deposit.arrival().mined() || Confirmations.isMature(head, deposit.height()));
    }

    private int credit(final Deposit deposit, final Head head, final long nowMs) throws SQLException, NodeException {
        final Arrival arrival = deposit.arrival();
        final NetworkAsset asset = settings.asset(arrival.asset());
        if (asset == null || !isCertain(deposit, asset, head) || !isAccepted(deposit, asset)) {
            return 0;
        }
        doubtedUntilMs.put(deposit.id(), nowMs + session.context().roundMs);
        try {
            final String doubt = doubt(deposit, asset);
            if (doubt != null) {
                session.alarm(deposit.id(), "deposit " + deposit.id() + " is not credited: " + doubt);
                return 0;
            }
        } catch (final NodeException ex) {
            // A node that has forgotten this block can still tell of the next ones.
            session.waits(deposit.id(), "deposit " + deposit.id() + " waits: " + ex.getMessage());
            return 0;
        }
        doubtedUntilMs.remove(deposit.id());
        session.troubles().over(deposit.id());
        return commands.send(
                deposit.id(),
                AdapterCommands.deposit(
                        deposit.account(),
                        asset.assetId(),
                        asset.amount(arrival.units()).orElse(0L),
                        HexFormat.of().parseHex(deposit.id())),
                RequestId.derived("deposit", deposit.id()),
                nowMs);
    }

    /** Asks the operator's program without waiting for it. */
    private boolean isAccepted(final Deposit deposit, final NetworkAsset asset) throws SQLException {
        final OperatorChecks checks = session.context().checks;
        if (Decision.REFUSED.text().equals(deposit.decision())) {
            unclaimed.put(deposit.id(), "refused by the operator");
            return false;
        }
        if (deposit.decision() != null || !checks.isOn()) {
            return true;
        }
        if (!asked.containsKey(deposit.id()) && asked.size() < MAX_ASKED) {
            asked.put(
                    deposit.id(),
                    checks.ask(Map.of(
                            "check", "deposit",
                            "deposit_id", deposit.id(),
                            "account", Long.toString(deposit.account()),
                            "asset", asset.asset(),
                            "amount", asset.text(deposit.arrival().units()),
                            "network", settings.name(),
                            "transaction_id", deposit.arrival().transaction(),
                            "address", deposit.arrival().address())));
        }
        if (asked.containsKey(deposit.id()) && asked.get(deposit.id()).isDone()) {
            final Answer answer = asked.remove(deposit.id()).join();
            session.change(DECIDED, answer.decision().text(), answer.reason(), deposit.id());
        }
        return false;
    }

    /** Why a deposit must not be credited; null if it may. */
    private String doubt(final Deposit deposit, final NetworkAsset asset) throws NodeException {
        final Arrival arrival = deposit.arrival();
        if (asset.assetId() != deposit.assetId()) {
            return "the books have no " + asset.asset() + " with the asset_id " + asset.assetId();
        }
        if (!session.addresses().belongs(arrival.address(), deposit.account())
                || !deposit.id().equals(HexFormat.of().formatHex(DepositRecords.id(settings, arrival)))) {
            return "its account or its id is wrong: somebody has changed PostgreSQL";
        }
        final Predicate<Block> hasIt = block -> block.arrivals().contains(arrival);
        return session.nodes().confirm(deposit.height(), true, hasIt)
                        || session.nodes().confirm(deposit.height(), false, hasIt)
                ? null
                : "block " + deposit.height() + " of one of the nodes does not have it";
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
        } else if (reason != RejectReason.DUPLICATE_DEPOSIT) {
            commands.trouble("the cluster refuses deposits: " + reason
                    + (reason == RejectReason.NOT_AUTHORISED
                            ? ". Give the adapter's key its role: exchange admin principal adapter PUBLIC_KEY"
                            : ""));
        }
    }

    private record Deposit(String id, long account, long height, Arrival arrival, String decision, int assetId) {
        static Deposit read(final ResultSet row) throws SQLException {
            return new Deposit(
                    row.getString(1),
                    row.getLong(2),
                    row.getLong(3),
                    new Arrival(
                            row.getString(4),
                            row.getString(5),
                            row.getString(6),
                            row.getBigDecimal(7).toBigInteger(),
                            row.getBoolean(8)),
                    row.getString(9),
                    row.getInt(10));
        }
    }
}
