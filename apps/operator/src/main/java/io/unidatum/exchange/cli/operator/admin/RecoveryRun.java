package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.recovery.CustomerKeys;
import io.unidatum.exchange.cli.operator.recovery.LoginComparison;
import io.unidatum.exchange.cli.operator.recovery.LostKeys;
import io.unidatum.exchange.cli.operator.recovery.RecordedChange;
import io.unidatum.exchange.cli.operator.recovery.Repair;
import io.unidatum.exchange.cli.operator.recovery.ReplacedDatabase;
import io.unidatum.exchange.cli.operator.recovery.RestoredLedger;
import io.unidatum.exchange.cli.operator.settlement.PreviousLedger;
import io.unidatum.exchange.custody.WithdrawalClaims;
import io.unidatum.exchange.ledger.held.PaymentHolds;
import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/**
 * Repairs an exchange after a restore or a takeover. It takes back the permissions and the money that lost changes had
 * taken, has the chains adopted, and lists the rest for the operator. It can be repeated. Not thread safe.
 */
final class RecoveryRun {
    /** Two runs would both find a withdrawal not yet debited. The key is "ADOPT" in ASCII. */
    private static final String LOCK = "SET lock_timeout = '10min'; SELECT pg_advisory_lock(x'41444f5054'::bigint)";

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long CHAIN_POLL_NS = TimeUnit.SECONDS.toNanos(1);

    private final OperatorClient client;
    private final String ownKey;
    private final DataSource database;
    private final Optional<DataSource> previous;
    private final AdoptionRun adoption;
    private final PrintWriter out;
    private boolean isTakeOver;
    private Runnable onPermissionsRevoked = () -> {};

    /**
     * Creates a run.
     *
     * @param ownKey the public key of {@code client}, in hex.
     * @param previous the replaced database, which need not exist; empty if its server cannot be reached.
     */
    RecoveryRun(
            final OperatorClient client,
            final String ownKey,
            final DataSource database,
            final Optional<DataSource> previous,
            final boolean hasDecoin,
            final PrintWriter out) {
        this.client = client;
        this.ownKey = ownKey;
        this.database = database;
        this.previous = previous;
        this.out = out;
        adoption = new AdoptionRun(client, database, new PreviousLedger(previous.orElse(database)), hasDecoin, out);
    }

    /**
     * Makes this the recovery of a takeover, whose hold on payments ends as soon as everything is repaired.
     *
     * @param task run once the gateways can open without accepting a revoked key.
     */
    RecoveryRun ofTakeOver(final Runnable task) {
        isTakeOver = true;
        onPermissionsRevoked = task;
        return this;
    }

    /**
     * Runs the recovery, or only prints its findings in a dry run.
     *
     * @return false if the output lists steps that remain for the operator.
     * @throws UserError if the ledger adapter does not run, or settlement cannot be resumed.
     */
    boolean run(final boolean dryRun) throws SQLException {
        try (Connection connection = database.getConnection()) {
            Sql.execute(connection, LOCK);
            final RestoredLedger ledger = new RestoredLedger(connection);
            final List<ReplacedDatabase> replaced = prepare(ledger);
            if (!dryRun && ledger.hasClaims()) {
                WithdrawalClaims.distrust(connection);
            }
            final List<RecordedChange> changes = ledger.changesOf(replaced);
            final RepairSender sender = new RepairSender(client, dryRun, out);
            final Revocations revocations = new Revocations(ledger, sender, ownKey);
            final LostWithdrawals withdrawals = new LostWithdrawals(ledger, sender, revocations);
            final Set<Repair> ofLogins = new LinkedHashSet<>();

            if (!dryRun) {
                new LostKeys(connection).keep(changes);
            }
            revocations.revoke(changes);
            for (final ReplacedDatabase each : replaced) {
                ofLogins.addAll(new LoginComparison(ledger, each, sender::report).run(dryRun, revocations::block));
            }
            withdrawals.book(changes);
            new LostCancels(ledger, sender).repeat(changes);
            revocations.close(changes);
            if (replaced.isEmpty()) {
                // A takeover need not wait for the ledger: the gateways know the keys from the nodes.
                onPermissionsRevoked.run();
            }
            alignCustomerKeys(ledger, revocations, dryRun);
            onPermissionsRevoked.run();

            final boolean isAdopted = adoption.run(dryRun);
            if (isAdopted && !dryRun) {
                awaitChainPayments(ledger, withdrawals, changes);
            }
            if (!changes.isEmpty()) {
                awaitLedger(ledger);
            }
            final List<Repair> left = new ArrayList<>(new LostGrants(ledger, changes).list());
            left.addAll(sender.left());
            left.addAll(ofLogins);
            if (replaced.isEmpty()) {
                left.addAll(leftWithoutTheOldDatabase(ledger));
            }
            final boolean isRepaired = isAdopted && left.isEmpty();
            if (!dryRun) {
                updateHold(ledger, replaced, isRepaired);
            }
            PaymentHolds.current(connection)
                    .ifPresent(cause -> out.println("Nothing is paid until 'exchange admin resume all'"
                            + (cause == PaymentHolds.Cause.RESTORE ? "." : ", or until adopt finds nothing left.")));
            print(left);
            return dryRun || isRepaired;
        }
    }

    /** Waits for the ledger where that is needed, and returns the databases to compare it with. */
    private List<ReplacedDatabase> prepare(final RestoredLedger ledger) throws SQLException {
        final List<ReplacedDatabase> all = previous.isPresent() ? ReplacedDatabase.in(previous.get()) : List.of();
        if (!isTakeOver || !all.isEmpty() || !ledger.isMigrated()) {
            awaitLedger(ledger);
        }
        if (isTakeOver) {
            PaymentHolds.holdUntilRepaired(ledger.connection(), journalEnd());
        }
        final List<ReplacedDatabase> open = new ArrayList<>();
        for (final ReplacedDatabase each : all) {
            if (!ledger.isClosed(each)) {
                open.add(each);
            }
        }
        final boolean isRestored =
                PaymentHolds.current(ledger.connection()).equals(Optional.of(PaymentHolds.Cause.RESTORE));
        if (isRestored && open.isEmpty() || isTakeOver && all.isEmpty()) {
            out.println(Echo.warning("the lost changes cannot be read. Revoked keys and old passwords may work again,"
                    + " blocked accounts may be active, and withdrawals that a bank or custodian has paid may be open:"
                    + " see 'exchange manual backup#if-the-lost-changes-cannot-be-read'"));
        } else if (ledger.hasLogins() && open.stream().anyMatch(each -> !each.hasLogins())) {
            out.println(Echo.warning("the lost changes of log-ins cannot be read, so old passwords may work again"));
        }
        return open;
    }

    /** A hold must not end merely because this run cannot see the changes that are unrepaired. */
    private static List<Repair> leftWithoutTheOldDatabase(final RestoredLedger ledger) throws SQLException {
        if (PaymentHolds.current(ledger.connection()).orElse(null) != PaymentHolds.Cause.UNREPAIRED) {
            return List.of();
        }
        final List<Repair> left = new ArrayList<>(ledger.doubtfulWithdrawals());
        if (ledger.hasComparedSinceTheLastHold()) {
            left.add(new Repair("An earlier run has left changes of a database that this one cannot read."
                    + " After a takeover, promote again. 'exchange admin resume all' accepts their loss"));
        }
        return left;
    }

    private void alignCustomerKeys(final RestoredLedger ledger, final Revocations revocations, final boolean dryRun)
            throws SQLException {
        if (!ledger.hasLogins()) {
            return;
        }
        final CustomerKeys keys = new CustomerKeys(ledger.connection());
        awaitLedger(ledger);
        keys.unlisted().forEach(revocations::revoke);
        if (!dryRun) {
            awaitLedger(ledger);
            keys.endRevoked();
        }
    }

    /** The ledger adapter learns of a network's payments only when it has read the vault's record and the blocks. */
    private void awaitChainPayments(
            final RestoredLedger ledger, final LostWithdrawals withdrawals, final List<RecordedChange> changes)
            throws SQLException {
        List<RecordedChange> unbooked = withdrawals.unbookedOnChain(changes);
        long deadlineNs = System.nanoTime() + PATIENCE_NS;
        boolean canDebit = true;
        while (!unbooked.isEmpty() && canDebit && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(CHAIN_POLL_NS);
            canDebit = adoption.debitNetworkPayments(false);
            awaitLedger(ledger);
            final List<RecordedChange> rest = withdrawals.unbookedOnChain(unbooked);
            if (rest.size() < unbooked.size()) {
                deadlineNs = System.nanoTime() + PATIENCE_NS;
            }
            unbooked = rest;
        }
        for (final RecordedChange withdrawal : unbooked) {
            withdrawals.leaveUnconfirmed(withdrawal);
        }
    }

    private void updateHold(
            final RestoredLedger ledger, final List<ReplacedDatabase> replaced, final boolean isRepaired)
            throws SQLException {
        final Connection connection = ledger.connection();
        final PaymentHolds.Cause cause = PaymentHolds.current(connection).orElse(null);
        if (isRepaired && (cause == PaymentHolds.Cause.UNREPAIRED || cause == null && !replaced.isEmpty())) {
            PaymentHolds.end(connection, journalEnd(), null);
        } else if (!isRepaired && cause == null && !replaced.isEmpty()) {
            PaymentHolds.holdUntilRepaired(connection, journalEnd());
        }
        for (final ReplacedDatabase each : replaced) {
            ledger.markReported(each);
        }
    }

    private void print(final List<Repair> repairs) {
        if (!repairs.isEmpty()) {
            out.println();
            out.println("# These changes are lost. Run the commands of those that were right, and "
                    + (isTakeOver ? "promote" : "adopt") + " again.");
            repairs.forEach(repair -> repair.print(out));
        }
        out.flush();
    }

    /** Waits until the ledger has all events so far, for as long as it makes progress. */
    private void awaitLedger(final RestoredLedger ledger) throws SQLException {
        final long end = journalEnd();
        long deadlineNs = System.nanoTime() + PATIENCE_NS;
        long reached = -1;
        while (true) {
            final long now = ledger.isMigrated() ? LedgerProgress.request(ledger.connection(), end) : -1;
            if (now >= end) {
                return;
            }
            if (now > reached) {
                reached = now;
                deadlineNs = System.nanoTime() + PATIENCE_NS;
            } else if (System.nanoTime() - deadlineNs > 0) {
                throw new UserError("the ledger does not reach event " + end
                        + ": start a ledger adapter of this build, and see its /health");
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private long journalEnd() {
        return client.balances(0).sequence();
    }
}
