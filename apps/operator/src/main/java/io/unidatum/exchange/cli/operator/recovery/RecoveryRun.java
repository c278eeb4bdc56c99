package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Invocation;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.funds.HeldActions;
import io.unidatum.exchange.cli.operator.recovery.losses.CustomerKeys;
import io.unidatum.exchange.cli.operator.recovery.losses.LoginComparison;
import io.unidatum.exchange.cli.operator.recovery.losses.LostKeys;
import io.unidatum.exchange.cli.operator.recovery.losses.PreviousLedger;
import io.unidatum.exchange.cli.operator.recovery.losses.RecordedChange;
import io.unidatum.exchange.cli.operator.recovery.losses.Repair;
import io.unidatum.exchange.cli.operator.recovery.losses.ReplacedDatabase;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredLedger;
import io.unidatum.exchange.cli.operator.recovery.losses.StoredRestrictions;
import io.unidatum.exchange.cli.operator.recovery.losses.UnreadChanges;
import io.unidatum.exchange.custody.withdrawals.WithdrawalClaims;
import io.unidatum.exchange.ledger.held.RecoveryPause;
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
    private static final long CHAIN_POLL_NS = TimeUnit.SECONDS.toNanos(1);

    private final OperatorClient client;
    private final String ownKey;
    private final DataSource database;
    private final Optional<DataSource> previous;
    private final AdoptionRun adoption;
    private final PrintWriter out;
    private boolean isTakeOver;
    private long takeOverSequence;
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
     * Makes this the recovery of a takeover.
     *
     * @param sequence the last sequence of the first site.
     * @param task run once the gateways can open without accepting a revoked key.
     */
    RecoveryRun ofTakeOver(final long sequence, final Runnable task) {
        takeOverSequence = sequence;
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
            final RepairSender sender = new RepairSender(client, dryRun, out);
            final Lockout lockout = new Lockout(new UnreadChanges(ledger, previous), sender, this::journalEnd);
            if (isTakeOver) {
                lockout.waive();
            }
            final List<ReplacedDatabase> replaced = prepare(ledger);
            if (!dryRun && ledger.hasClaims()) {
                WithdrawalClaims.distrust(connection);
            }
            final List<RecordedChange> changes = ledger.changesOf(replaced);
            final Revocations revocations = new Revocations(ledger, sender, ownKey);
            final LostWithdrawals withdrawals = new LostWithdrawals(ledger, sender, revocations);
            final Set<Repair> ofLogins = new LinkedHashSet<>();

            if (!dryRun) {
                new LostKeys(connection).keep(changes);
            }
            if (new LostOpenings(ledger, sender).repeat(changes)) {
                awaitLedger(ledger);
            }
            revocations.revoke(changes);
            if (isTakeOver) {
                // The ledger may have got its table for this only now.
                lockout.waive();
            } else {
                lockout.runIfNeeded(replaced);
            }
            for (final ReplacedDatabase each : replaced) {
                new StoredRestrictions(ledger, each).apply(dryRun).forEach(sender::report);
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
            if (!dryRun && RecoveryPause.RESTORE.since(connection).isPresent()) {
                out.println(Repair.PERMISSIONS_REVOKED);
            }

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
            if (replaced.isEmpty() && RecoveryPause.TAKE_OVER.since(connection).isPresent()) {
                left.addAll(ledger.doubtfulWithdrawals());
            }
            final boolean isRepaired = isAdopted && left.isEmpty();
            if (!dryRun) {
                recordReport(ledger, replaced, isRepaired);
            }
            if (RecoveryPause.isInForce(connection)) {
                out.println("Nothing is paid until two operators release the pause: see '"
                        + Invocation.of(HeldActions.Listing.class) + "'.");
            }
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
            RecoveryPause.beginTakeOver(ledger.connection(), takeOverSequence);
        }
        final List<ReplacedDatabase> open = new ArrayList<>();
        for (final ReplacedDatabase each : all) {
            if (!ledger.isClosed(each)) {
                open.add(each);
            }
        }
        if (isTakeOver && all.isEmpty()) {
            out.println(Echo.warning("the lost changes cannot be read. Revoked keys and old passwords may work again,"
                    + " blocked accounts may be active, and withdrawals that a bank or custodian has paid may be open:"
                    + " see 'exchange manual backup#if-the-lost-changes-cannot-be-read'"));
        } else if (ledger.hasLogins() && open.stream().anyMatch(each -> !each.hasLogins())) {
            out.println(Echo.warning("the lost changes of log-ins cannot be read, so old passwords may work again"));
        }
        return open;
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

    private static void recordReport(
            final RestoredLedger ledger, final List<ReplacedDatabase> replaced, final boolean isRepaired)
            throws SQLException {
        if (!isRepaired && !replaced.isEmpty()) {
            RecoveryPause.beginUnrepaired(ledger.connection());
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
        final LedgerProgress.Request request =
                () -> ledger.isMigrated() ? LedgerProgress.request(ledger.connection(), end) : -1;
        long reached = request.send();
        while (reached < end) {
            final long before = reached;
            reached = LedgerProgress.await(request, end, PATIENCE_NS);
            if (reached <= before) {
                throw new UserError("the ledger does not reach event " + end
                        + ": start a ledger adapter of this build, and see its /health");
            }
        }
    }

    private long journalEnd() {
        return client.balances(0).sequence();
    }
}
