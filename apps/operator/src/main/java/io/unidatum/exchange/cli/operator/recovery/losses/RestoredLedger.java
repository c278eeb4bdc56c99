package io.unidatum.exchange.cli.operator.recovery.losses;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/** The database that is in service, with the record of how far each replaced one has been compared with it. */
public record RestoredLedger(Connection connection) {
    /** The reason of each debit for a lost withdrawal begins like this. The view {@code lost_payments} relies on it. */
    private static final String PAID = "withdrawal %s, paid by ";

    private static final int DIGITS_IN_REASON = 16;
    private static final Pattern DEBIT = Pattern.compile(PAID.formatted("\\d+") + ".*");
    private static final String IS_MIGRATED = """
            SELECT EXISTS (SELECT FROM pg_attribute
              WHERE attrelid = to_regclass('replaced_databases') AND attname = 'is_accepted')""";
    private static final String IS_CLOSED = """
            SELECT EXISTS (SELECT FROM replaced_databases d WHERE logins_compared_at IS NULL AND ended_at > ?
              OR ended_at = ? AND (is_accepted OR EXISTS (SELECT FROM held_items
                WHERE kind = 'pause' AND asset IS NULL AND state = 'released' AND approved_at > d.reported_at)))""";
    /** Restored nodes may use a lost sequence again, but only at a later time. */
    private static final String LAST_COMMON =
            "SELECT coalesce(max(sequence), 0) FROM admin_audit WHERE sequence <= ? AND occurred_at <= ?";

    private static final String AUDITED = """
            SELECT sequence, occurred_at, event, account_id, details FROM admin_audit
            WHERE event = ? AND details @> ?::jsonb AND\s""";
    /** The first operator has its role from the genesis, and not from a change of principals. */
    private static final String FIRST_OPERATOR = """
            SELECT sequence, occurred_at, 'PrincipalChanged', account_id,
              jsonb_build_object('publicKey', details ->> 'operatorKey', 'role', 'OPERATOR', 'enabled', true)
            FROM admin_audit WHERE event = 'GenesisApplied' AND details ->> 'operatorKey' = ?""";

    private static final String WITHDRAWAL_STATE =
            "SELECT state FROM withdrawals WHERE withdrawal_id = ? AND account_id = ? AND amount = ?";
    private static final String LACKS_CANCEL = """
            SELECT EXISTS (SELECT FROM withdrawals
              WHERE withdrawal_id = ? AND account_id = ? AND state = 1 AND cancel_requested_at IS NULL)""";
    private static final String IS_DEBITED = """
            SELECT EXISTS (SELECT FROM admin_audit WHERE account_id = ? AND event = 'BalanceChanged'
              AND starts_with(details ->> 'reason', ?))""";

    private static final String HAS_SUB_ACCOUNT =
            "SELECT EXISTS (SELECT FROM accounts WHERE account_id = ? AND master_account = ?)";

    /** An asset is known to be paid outside the exchange once one of its withdrawals has been. */
    private static final String DOUBTFUL = """
            SELECT withdrawal_id, amount, name FROM withdrawals w JOIN assets USING (asset_id)
            WHERE state = 1 AND requested_at < (SELECT max(changed_at) FROM payment_hold)
              AND (beneficiary IS NOT NULL OR asset_id NOT IN (%s)
                AND EXISTS (SELECT FROM withdrawals paid WHERE paid.asset_id = w.asset_id AND paid.state = 2))
            ORDER BY withdrawal_id""".formatted(ChangeQueries.CHAIN_ASSETS);

    private static final String IS_COMPARED =
            "SELECT EXISTS (SELECT FROM replaced_databases WHERE ended_at = ? AND logins_compared_at IS NOT NULL)";
    private static final String REMOVE_INSTRUCTIONS =
            "INSERT INTO deposit_instruction_changes (asset_id, author) VALUES (?, ?)";

    /** Statements that belong into one transaction. */
    @FunctionalInterface
    interface Work {
        void run() throws SQLException;
    }

    /** Whether a ledger adapter has created the tables that a recovery needs. */
    public boolean isMigrated() throws SQLException {
        return Sql.is(connection, IS_MIGRATED);
    }

    public boolean hasClaims() throws SQLException {
        return ChangeQueries.hasTable(connection, "withdrawal_claims");
    }

    public boolean hasLogins() throws SQLException {
        return ChangeQueries.hasLogins(connection);
    }

    /**
     * Whether a replaced database needs no further comparison. Either an earlier release has replaced it, or the
     * treasury has released the pause after its report. Whatever was repaired by hand is thus not repaired again.
     */
    public boolean isClosed(final ReplacedDatabase replaced) throws SQLException {
        return Sql.is(connection, IS_CLOSED, replaced.endedAt(), replaced.endedAt());
    }

    /** Records that the operator has been told what is left to repair. */
    public void markReported(final ReplacedDatabase replaced) throws SQLException {
        Sql.change(
                connection,
                "UPDATE replaced_databases SET reported_at = clock_timestamp()"
                        + " WHERE ended_at = ? AND reported_at IS NULL",
                replaced.endedAt());
    }

    /**
     * Returns the changes that this ledger may lack, oldest first. Of several changes of one thing, only the last is
     * returned, and a later repair of it. The debits of earlier recoveries are left out, because their
     * withdrawals are debited again.
     */
    public List<RecordedChange> changesOf(final List<ReplacedDatabase> replaced) throws SQLException {
        final Map<List<Object>, RecordedChange> latest = new HashMap<>();
        for (final ReplacedDatabase each : replaced) {
            final Map<List<Object>, Integer> repetitions = new HashMap<>();
            for (final RecordedChange change : changesOf(each)) {
                final List<Object> key = key(change);
                // Equal adjustments in one database add up. Those in a later one are the repairs of the earlier ones.
                final int number = change.is(RecordedChange.BALANCE) ? repetitions.merge(key, 1, Integer::sum) : 0;
                latest.merge(
                        List.of(key, number, change.isRepair()),
                        change,
                        BinaryOperator.maxBy(RecordedChange.OLDEST_FIRST));
            }
        }
        return latest.values().stream()
                .filter(change -> !isOverruledRepair(change, latest.get(List.of(key(change), 0, false))))
                .sorted(RecordedChange.OLDEST_FIRST)
                .toList();
    }

    private static boolean isOverruledRepair(final RecordedChange change, final RecordedChange decision) {
        return change.isRepair() && decision != null && decision.isAfter(change);
    }

    /**
     * Returns one database's changes. The number of a lost sub-account may be given to another firm, so its money goes
     * to its master, and its other changes are left out.
     */
    private List<RecordedChange> changesOf(final ReplacedDatabase replaced) throws SQLException {
        final List<RecordedChange> changes = new ArrayList<>();
        for (final RecordedChange change : replaced.changesAfter(lastCommonSequence(replaced))) {
            final long firm = change.number("firm");
            if (change.is(RecordedChange.BALANCE)
                    && DEBIT.matcher(change.text("reason")).matches()) {
                continue;
            }
            if (firm == 0 || Sql.is(connection, HAS_SUB_ACCOUNT, change.account(), firm)) {
                changes.add(change);
            } else if (change.is(RecordedChange.DEPOSIT)
                    || change.is(RecordedChange.BALANCE)
                    || change.is(RecordedChange.WITHDRAWAL)) {
                changes.add(
                        new RecordedChange(change.sequence(), change.time(), change.event(), firm, change.details()));
            }
        }
        changes.sort(RecordedChange.OLDEST_FIRST);
        return changes;
    }

    long lastCommonSequence(final ReplacedDatabase replaced) throws SQLException {
        return Sql.number(connection, LAST_COMMON, replaced.sequence(), replaced.journalTime());
    }

    /** Whether the log-ins of a replaced database have been compared, and its other restrictions before them. */
    boolean isCompared(final ReplacedDatabase replaced) throws SQLException {
        return Sql.is(connection, IS_COMPARED, replaced.endedAt());
    }

    /** Runs statements in a transaction, which is rolled back unless it is to be kept. */
    void transact(final boolean isKept, final Work work) throws SQLException {
        connection.setAutoCommit(false);
        try {
            work.run();
            if (isKept) {
                Sql.commit(connection);
            }
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    /** Lists the withdrawals that a bank or custodian may have paid before the present pause began. */
    public List<Repair> doubtfulWithdrawals() throws SQLException {
        return Sql.list(
                connection,
                DOUBTFUL,
                row -> new Repair(
                        "Withdrawal " + row.getLong(1) + " of " + Decimal8.format(row.getLong(2)) + " "
                                + row.getString(3) + " is open. Run this only if your bank or custodian has paid it",
                        RepairCommands.completeWithdrawal(row.getLong(1))));
    }

    private static List<Object> key(final RecordedChange change) {
        final ObjectNode subject = change.subject();
        if (change.is(RecordedChange.BALANCE)) {
            subject.put("reference", change.text("reference"));
        } else if (change.is(RecordedChange.WITHDRAWAL)) {
            // A payment stays made, whatever became of its withdrawal after an earlier restore.
            subject.put("isPaid", change.number("state") == WithdrawalState.COMPLETED.value());
        } else {
            subject.remove("reason");
        }
        return List.of(change.event(), change.account(), subject);
    }

    /** Returns this ledger's last change of the same thing. */
    public Optional<RecordedChange> latestLike(final RecordedChange change) throws SQLException {
        if (change.is(RecordedChange.INSTRUCTIONS)) {
            return Sql.list(connection, ChangeQueries.INSTRUCTIONS, RecordedChange::read).stream()
                    .filter(own -> own.subject().equals(change.subject()))
                    .findAny();
        }
        final List<RecordedChange> latest = audited(change, change.subject(), 1);
        if (latest.isEmpty() && change.is(RecordedChange.PRINCIPAL)) {
            return Optional.ofNullable(
                    Sql.find(connection, FIRST_OPERATOR, RecordedChange::read, change.text("publicKey")));
        }
        return latest.stream().findFirst();
    }

    /** Whether this ledger has the change itself, or a later one of the same thing that is not a repair. */
    public boolean isSuperseded(final RecordedChange change) throws SQLException {
        final Optional<RecordedChange> decision = change.is(RecordedChange.INSTRUCTIONS)
                ? latestLike(change).filter(own -> !own.isRepair())
                : audited(change, change.subject(), ChangeQueries.IS_DECISION, 1).stream()
                        .findFirst();
        return decision.filter(own -> isSince(own, change)).isPresent();
    }

    /** Whether customers see deposit instructions that a lost change had removed or replaced. */
    public boolean hasOutdatedInstructions(final RecordedChange lost) throws SQLException {
        return !isSuperseded(lost) && !List.of("", lost.text("text")).contains(instructions(lost));
    }

    /** Returns the deposit instructions of a change's asset; empty if it has none. */
    public String instructions(final RecordedChange change) throws SQLException {
        return latestLike(change).map(own -> own.text("text")).orElse("");
    }

    public void removeInstructions(final RecordedChange lost) throws SQLException {
        Sql.change(connection, REMOVE_INSTRUCTIONS, lost.number("assetId"), ChangeQueries.RECOVERY);
    }

    /** Whether the withdrawal of a cancel is open in this ledger, and without a request to cancel it. */
    public boolean lacksCancel(final RecordedChange cancel) throws SQLException {
        return Sql.is(connection, LACKS_CANCEL, cancel.number("withdrawalId"), cancel.account());
    }

    /**
     * Whether an account was given the same status at that time or later. It may have been unblocked since. A block by
     * a firm's back end stands in for no other, because the back end can lift it.
     */
    public boolean hasHadStatus(final RecordedChange account) throws SQLException {
        final String author = account.isByBackEnd() ? "true" : ChangeQueries.IS_NOT_BACK_ENDS;
        return audited(account, account.fields("status"), author, 1).stream().anyMatch(own -> isSince(own, account));
    }

    /** Returns the number of the account that a firm's back end knows by an id, if there is one. */
    public Optional<Long> backEndAccount(final String id) throws SQLException {
        return Optional.ofNullable(Sql.find(
                connection,
                "SELECT account_id FROM back_end_accounts WHERE external_id = ?",
                row -> row.getLong(1),
                id));
    }

    /** Whether this ledger has an adjustment or move a number of times, at that time or later. */
    public boolean hasBalanceChange(final RecordedChange change, final int times) throws SQLException {
        final List<RecordedChange> own = audited(change, change.subject(), times);
        return own.size() == times && own.stream().allMatch(each -> isSince(each, change));
    }

    /** Returns how many of the changes equal an adjustment or move, from that one on. */
    public static int repetitions(final RecordedChange change, final List<RecordedChange> changes) {
        return (int) changes.stream()
                .filter(other -> other.is(change.event()) && other.account() == change.account())
                .filter(other -> isSince(other, change) && other.subject().equals(change.subject()))
                .count();
    }

    public boolean hasDeposit(final RecordedChange deposit) throws SQLException {
        return Sql.is(
                connection,
                "SELECT EXISTS (SELECT FROM deposits WHERE deposit_id = decode(?, 'hex'))",
                deposit.text("id"));
    }

    public boolean hasAccount(final long account) throws SQLException {
        return Sql.is(connection, "SELECT EXISTS (SELECT FROM accounts WHERE account_id = ?)", account);
    }

    /** Returns a withdrawal's state in this ledger; empty if it has no such withdrawal. */
    public Optional<WithdrawalState> stateOf(final RecordedChange withdrawal) throws SQLException {
        return Optional.ofNullable(Sql.find(
                connection,
                WITHDRAWAL_STATE,
                row -> WithdrawalState.get(row.getShort(1)),
                withdrawal.number("id"),
                withdrawal.account(),
                withdrawal.number("amount")));
    }

    /** Whether a lost withdrawal has been debited from its account. */
    public boolean isDebited(final RecordedChange withdrawal) throws SQLException {
        return Sql.is(connection, IS_DEBITED, withdrawal.account(), debitReason(withdrawal.number("id"), ""));
    }

    /**
     * Returns the reason for the debit of a lost withdrawal, by which {@link #isDebited} recognises it.
     *
     * @param payment the id of the transaction, which is shortened, or another description.
     */
    public static String debitReason(final long withdrawalId, final String payment) {
        return PAID.formatted(withdrawalId) + payment.substring(0, Math.min(payment.length(), DIGITS_IN_REASON));
    }

    private List<RecordedChange> audited(final RecordedChange change, final ObjectNode fields, final int limit)
            throws SQLException {
        return audited(change, fields, "true", limit);
    }

    private List<RecordedChange> audited(
            final RecordedChange change, final ObjectNode fields, final String condition, final int limit)
            throws SQLException {
        final String account = change.account() == 0 ? "account_id IS NULL" : "account_id = " + change.account();
        return Sql.list(
                connection,
                AUDITED + account + " AND " + condition + " ORDER BY sequence DESC LIMIT ?",
                RecordedChange::read,
                change.event(),
                fields.toString(),
                limit);
    }

    private static boolean isSince(final RecordedChange change, final RecordedChange other) {
        return !change.time().isBefore(other.time());
    }
}
