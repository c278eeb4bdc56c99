package io.unidatum.exchange.cli.operator.admin.withdrawals;

import io.unidatum.exchange.cli.bank.PaymentId;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.FieldText;
import io.unidatum.exchange.cli.operator.admin.action.OneTimeCommand;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.operator.admin.withdrawals.WithdrawalStanding.Ending;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import io.unidatum.exchange.protocol.StateQuery.Scope;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin end-withdrawal}: ends a withdrawal that is paid by hand, or asks its payer for a refund. */
@Command(
        name = "end-withdrawal",
        description = {
            "Marks a withdrawal that you have paid as completed, or has one refunded. Repeating it has no effect.",
            "--failed stops the withdrawal for good. The ledger adapter refunds it if nothing can have left. One that "
                    + "may have been paid by a bank or a custodian also needs --unpaid.",
            "Needs access to PostgreSQL."
        },
        footer = {
            "",
            "Exit code 0: the withdrawal has ended as you asked; 1: it has not, and the message says why.",
            "",
            "Example: exchange admin end-withdrawal 17 --completed wire-2026-11-22-0001 --network-fee 0",
            "Example: exchange admin end-withdrawal 18 --failed --unpaid --reason \"account closed\""
        })
public final class EndWithdrawalAction extends AdminAction implements UsesRunningSettings {
    public static final String COMPLETED = "--completed";
    public static final String FAILED = "--failed";
    public static final String UNPAID = "--unpaid";
    public static final String NETWORK_FEE = "--network-fee";

    private static final long REFUND_WAIT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    @Mixin
    private PostgresSettings postgres;

    @Parameters(paramLabel = "ID", description = "See 'exchange admin withdrawals'")
    private long id;

    @ArgGroup(multiplicity = "1")
    private End end;

    @Option(
            names = UNPAID,
            description = "With --failed: you have made sure that it was not paid, and that no payment is under way")
    private boolean isUnpaid;

    @Option(
            names = NETWORK_FEE,
            paramLabel = "AMOUNT",
            description = "With --completed: what the payment cost; the rest of the fee goes to the house. Default: 0")
    private String networkFee;

    @Option(
            names = "--shared-reference",
            description = "With --completed: the same payment has paid other withdrawals too, as a batch does")
    private boolean isShared;

    @Option(
            names = ActionForm.REASON,
            paramLabel = "TEXT",
            defaultValue = "",
            description = "With --failed: the reason, which the customer sees")
    private String reason;

    static final class End {
        @Option(
                names = COMPLETED,
                paramLabel = "TRANSACTION",
                required = true,
                description = "It was paid by this transaction (64 hex digits, with or without 0x), or under this "
                        + "reference of the bank. The customer sees it")
        private String transaction;

        @Option(names = FAILED, required = true, description = "It must not be paid; releases amount and fee")
        private boolean failed;
    }

    @Override
    protected Declaration declaration() {
        return new Declaration(OperatorRole.TREASURY, Fate.APPLIED_AGAIN, Topic.NONE, "End a withdrawal")
                .about("A stopped withdrawal is never paid, and is refunded once it is known to be unpaid. "
                        + "The customer then sees your reason.")
                .field("ID", "Withdrawal")
                .field(COMPLETED, "Paid by", "The bank’s reference or the transaction.")
                .field(FAILED, "Stop it for good")
                .field(UNPAID, "I have made sure that it was not paid")
                .field("--shared-reference", "The same payment has paid other withdrawals too", "")
                .field(NETWORK_FEE, "Cost of the payment", "The rest of the fee goes to the exchange. Empty: nothing.")
                .withReasonForCustomer();
    }

    @Override
    public void run(final OperatorClient client) {
        if (end.failed && (networkFee != null || isShared)) {
            throw new UserError("a failed withdrawal has no payment: leave out --network-fee and --shared-reference");
        }
        if (!end.failed && isUnpaid) {
            throw new UserError("--unpaid goes only with --failed");
        }
        final ClusterWithdrawal open = ClusterWithdrawal.of(
                        state().read(StateQuery.of(Scope.OWNER_OF_WITHDRAWAL, id, Detail.WITHDRAWALS)))
                .filter(each -> each.id() == id)
                .findFirst()
                .orElse(null);
        if (open == null) {
            reportEnded();
            return;
        }
        final WithdrawalStanding standing = standing(open);
        if (standing.ending() == Ending.UNKNOWN) {
            throw new UserError("it is unknown who pays withdrawal " + id + ", so it stays open: "
                    + PaymentObstacle.describe(standing.obstacles()));
        }
        withStatements(statements -> {
            if (end.failed) {
                fail(client, open, standing, statements);
            } else {
                complete(client, open, standing, statements);
            }
        });
    }

    /** Neither statement would stay true if the withdrawal could be paid before its approval. */
    @Override
    public void onAwaitingApproval() {
        withStatements(statements -> {
            if (end.failed) {
                statements.stop(id, reasonForCustomer(reason), by());
            } else {
                statements.report(id, payment(), by());
            }
        });
    }

    @Override
    public void onApprovalRefused() {
        if (!end.failed) {
            withStatements(statements -> statements.retractReport(id, payment()));
        }
    }

    private void fail(
            final OperatorClient client,
            final ClusterWithdrawal open,
            final WithdrawalStanding standing,
            final WithdrawalStatements statements)
            throws SQLException {
        final String why = reasonForCustomer(reason);
        if (standing.ending() == Ending.SIGNED) {
            throw notRefunded(standing);
        }
        if (statements.awaitsApproval(id)) {
            throw new UserError("withdrawal " + id + " has been marked as paid: if that is wrong, first reject the"
                    + " request on the operators' page");
        }
        final String done = describe(open) + " has failed; amount and fee are available again";
        final String payee = WithdrawalActions.beneficiaryLine(open.terms());
        if (isUnpaid && standing.mayBePaid()) {
            propose(
                    client,
                    "Mark as not paid: " + describe(open) + payee
                            + "\nIt may have been paid. You state that it was not");
            if (!client.isDryRun()) {
                statements.stop(id, why, by());
                // The ledger adapter may have taken it up again before the stop.
                final WithdrawalStanding stopped = standing(open);
                if (!stopped.mayBePaid()) {
                    awaitRefund(open, statements, done);
                    return;
                }
            }
            applyAndReport(client, WithdrawalRequests.fail(open.terms(), why), done);
            return;
        }
        propose(client, "Stop, and refund once it is known to be unpaid: " + describe(open) + payee);
        beforeChange(client, done);
        statements.stop(id, why, by());
        awaitRefund(open, statements, done);
    }

    private void awaitRefund(final ClusterWithdrawal open, final WithdrawalStatements statements, final String done)
            throws SQLException {
        final long deadlineNs = System.nanoTime() + REFUND_WAIT_NS;
        while (true) {
            final WithdrawalStanding standing = standing(open);
            final Optional<EndedWithdrawal> ended = EndedWithdrawal.find(statements.connection(), id);
            if (ended.isPresent() && ended.get().isCompleted()) {
                throw new UserError("withdrawal " + id + " was paid first, by "
                        + ended.get().payment());
            }
            if (ended.isPresent()) {
                out().println(done);
                return;
            }
            if (standing.mayBePaid() || standing.ending() == Ending.SIGNED || System.nanoTime() - deadlineNs > 0) {
                throw notRefunded(standing);
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private UserError notRefunded(final WithdrawalStanding standing) {
        return new UserError("withdrawal " + id
                + switch (standing.ending()) {
                    case SIGNED -> " is not refunded: the ledger adapter has signed its payment, which goes on";
                    case MAY_BE_PAID ->
                        " is stopped, but not refunded, because it may have been paid. Once you have made sure that it"
                                + " was not, repeat this with --unpaid";
                    default ->
                        " is stopped, but not refunded yet. The ledger adapter refunds it once it has proof that"
                                + " nothing was paid: see its /health";
                });
    }

    /** An obstacle only warns, because the bank may have paid already, and the books must then say so. */
    private void complete(
            final OperatorClient client,
            final ClusterWithdrawal open,
            final WithdrawalStanding standing,
            final WithdrawalStatements statements)
            throws SQLException {
        if (standing.ending() == Ending.BY_ADAPTER || standing.ending() == Ending.SIGNED) {
            throw new UserError("the ledger adapter pays withdrawal " + id + ", and completes it by itself");
        }
        if (cost() < 0 || cost() > open.terms().fee()) {
            throw new UserError("the cost of the payment must be between 0 and the withdrawal's fee of "
                    + Decimal8.format(open.terms().fee()) + " " + open.asset()
                    + ". Enter the fee, and book a higher cost as an expense of your own");
        }
        final PaymentId payment = payment();
        final List<String> reports = statements.reports(id);
        // A payment that awaits approval has passed this check, before any later withdrawal shared its reference.
        if (!isShared && !reports.contains(payment.readable())) {
            requireUnused(payment, statements);
        }
        final String obstacles = PaymentObstacle.describe(standing.obstacles().stream()
                .filter(each -> each != PaymentObstacle.ADAPTER_PAYS)
                .filter(each -> each != PaymentObstacle.REPORTED_PAID || !reports.equals(List.of(payment.readable())))
                .collect(Collectors.toSet()));
        propose(
                client,
                "Mark as paid: " + describe(open) + WithdrawalActions.beneficiaryLine(open.terms())
                        + (obstacles.isEmpty() ? "" : "\n" + PaymentObstacle.NOT_PAYABLE + obstacles));
        applyAndReport(
                client,
                WithdrawalRequests.complete(open.terms(), payment, cost()),
                describe(open) + " is completed, " + payment.describe() + ", network fee "
                        + Echo.amount(cost(), view().asset(open.terms().assetId())),
                obstacles.isEmpty() ? List.of() : List.of(Echo.warning("it was not payable: " + obstacles)));
    }

    private void requireUnused(final PaymentId payment, final WithdrawalStatements statements) throws SQLException {
        final Optional<Long> other = statements.otherPaidBy(payment, id);
        if (other.isPresent()) {
            throw new UserError("withdrawal " + other.get() + " is already marked as paid by the " + payment.describe()
                    + ". If that payment has paid both, add --shared-reference");
        }
    }

    /** Only an exact repeat succeeds: another reference may mean that the withdrawal was paid twice. */
    private void reportEnded() {
        final EndedWithdrawal ended = findEnded();
        final String facts = "Withdrawal " + id
                + (ended.isCompleted()
                        ? " is completed already, " + ended.payment() + ", network fee "
                                + Echo.amount(ended.networkFee(), view().asset(ended.assetId()))
                        : " has failed already");
        final boolean isRepeat = end.failed ? !ended.isCompleted() : ended.isPaidBy(payment(), cost());
        if (!isRepeat) {
            throw new UserError(facts + ", and cannot end differently");
        }
        reportUnchanged(facts);
    }

    private EndedWithdrawal findEnded() {
        final String notOpen = "there is no open withdrawal " + id;
        final Optional<EndedWithdrawal> ended;
        try (Connection connection = database().getConnection()) {
            OneTimeCommand.awaitLedger(connection, view().sequence());
            ended = EndedWithdrawal.find(connection, id);
        } catch (final SQLException | UserError ex) {
            throw new UserError(notOpen + ", and the ledger cannot tell whether it has ended: " + ex.getMessage());
        }
        return ended.orElseThrow(() -> new UserError(notOpen + ": see 'exchange admin withdrawals'"));
    }

    private PaymentId payment() {
        return new PaymentId(FieldText.decoded("the reference", end.transaction));
    }

    private long cost() {
        return networkFee == null ? 0 : decimal(networkFee);
    }

    private WithdrawalStanding standing(final ClusterWithdrawal open) {
        return new Payability(this::database).standing(open);
    }

    private static String describe(final ClusterWithdrawal open) {
        return "Withdrawal " + open.id() + " of " + Decimal8.format(open.terms().amount()) + " " + open.asset()
                + " of account " + open.terms().account();
    }

    private interface Work {
        void run(WithdrawalStatements statements) throws SQLException;
    }

    private void withStatements(final Work work) {
        try (Connection connection = database().getConnection()) {
            work.run(new WithdrawalStatements(connection));
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        }
    }

    private DataSource database() {
        return postgres.connections(data, "exchange-withdrawal");
    }
}
