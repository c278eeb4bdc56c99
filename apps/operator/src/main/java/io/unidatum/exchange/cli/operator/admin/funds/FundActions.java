package io.unidatum.exchange.cli.operator.admin.funds;

import io.unidatum.exchange.cli.bank.LedgerPayments;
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
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.ledger.cluster.TransactionCredits;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.ReadableTexts;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions on balances. */
public final class FundActions {
    private FundActions() {}

    /** {@code exchange admin deposit}. */
    @Command(
            name = "deposit",
            description = "Credits an account. Each deposit id is credited only once: repeating it has no effect.")
    public static final class Deposit extends AdminAction implements UsesRunningSettings {
        public static final String ID = "--id";

        @Mixin
        private PostgresSettings postgres;

        @Parameters(index = "0", paramLabel = "ACCOUNT", description = "Account to credit")
        private long account;

        @Parameters(index = "1", paramLabel = "ASSET", description = "Name or number of the asset")
        private String asset;

        @Parameters(index = "2", paramLabel = "AMOUNT", description = "At most the asset's decimals")
        private String amount;

        @Option(
                names = ID,
                paramLabel = "TEXT",
                required = true,
                description = "Unique id of the deposit: a chain transaction (64 hex digits, with or without 0x), or "
                        + "any text, such as the bank's reference. The customer sees it")
        private String id;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.TREASURY, Fate.REPORTED, Topic.MONEY, "Book a deposit")
                    .about("Credits money that has arrived outside the networks, such as at a bank.")
                    .field("AMOUNT", "Amount", "")
                    .field(
                            ID,
                            "Reference",
                            "The bank’s reference or the transaction. Each is credited only once, and the "
                                    + "customer sees it.");
        }

        @Override
        public void run(final OperatorClient client) {
            final AssetView target = asset(view(), asset);
            final long units = withinDecimals(decimal(amount), target);
            final PaymentId payment = new PaymentId(FieldText.decoded("the id", id));
            final String what = Echo.amount(units, target) + ", " + payment.describe();
            final List<String> warnings = warningsAbout(state(), account);
            if (payment.transaction() != null) {
                requireNewTransaction(payment, target);
            } else {
                checkReference(payment, target, units).ifPresent(warnings::add);
            }
            propose(client, withNotes("Credit account " + account + " with " + what, warnings));
            new OneTimeCommand(postgres, data).apply(payment.bytes(), checked -> {
                final FundRequests.Id once = new FundRequests.Id(payment.bytes(), checked, payment.readable());
                applyAndReport(
                        client,
                        FundRequests.deposit(account, target.assetId(), units, once, ""),
                        "Account " + account + " is credited with " + what,
                        warnings);
            });
        }

        /** The cluster knows one id of a transaction. Only the ledger can tell whether it was booked under another. */
        private void requireNewTransaction(final PaymentId payment, final AssetView target) {
            final long sequence = view().sequence();
            try (Connection connection = connect()) {
                OneTimeCommand.awaitLedger(connection, sequence);
                if (new LedgerPayments(connection).hasAny(payment.storedIds())) {
                    throw Rejects.error(RejectReason.DUPLICATE_DEPOSIT);
                }
                if (!TransactionCredits.find(connection, payment.transaction(), account, target.assetId())
                        .isEmpty()) {
                    throw new UserError(
                            "rejected, " + RejectReason.DUPLICATE_DEPOSIT + ": this transaction was credited"
                                    + " to the account, or custody is about to; the balance is unchanged");
                }
            } catch (final SQLException ex) {
                throw postgres.unusable(ex);
            }
        }

        /**
         * Imported rows that share a reference have ids of their own, so only the ledger can tell that this repeats
         * one. Released scripts book references without a ledger, so an unreachable one causes only a warning.
         */
        private Optional<String> checkReference(final PaymentId payment, final AssetView target, final long units) {
            final String reference = payment.readable();
            try (Connection connection = connect()) {
                final EarlierDeposits earlier = new EarlierDeposits(connection, account, target.assetId(), units);
                if (earlier.isBeingImported()) {
                    OneTimeCommand.awaitLedger(connection, view().sequence());
                }
                // Two ids that differ only in what a statement cannot show are different payments.
                final boolean isWhole = reference.equals(payment.typed());
                if (isWhole && earlier.has(reference)) {
                    throw Rejects.error(RejectReason.DUPLICATE_DEPOSIT);
                }
                return earlier.resemblance(reference).map(Echo::warning);
            } catch (final SQLException ex) {
                return Optional.of(Echo.warning("the ledger could not be searched for this and similar references"));
            }
        }

        private Connection connect() throws SQLException {
            try {
                return postgres.connections(data, "exchange-deposit").getConnection();
            } catch (final UserError ex) {
                // An operator who may not read the password's file can still book deposits.
                throw new SQLException(ex.getMessage(), ex);
            }
        }
    }

    /** {@code exchange admin adjust}. */
    @Command(name = "adjust", description = "Corrects a balance, up or down. Repeating it has no effect.")
    public static final class Adjust extends AdminAction implements UsesRunningSettings {
        public static final String ID = "--id";

        @Mixin
        private PostgresSettings postgres;

        @Parameters(index = "0", paramLabel = "ACCOUNT", description = "Account number")
        private long account;

        @Parameters(index = "1", paramLabel = "ASSET", description = "Name or number of the asset")
        private String asset;

        @Parameters(
                index = "2",
                paramLabel = "AMOUNT",
                description = "Signed, at most 8 decimals; write -- before a negative amount")
        private String amount;

        @Option(
                names = ActionForm.REASON,
                paramLabel = "TEXT",
                required = true,
                description = "Reason for the audit log")
        private String reason;

        @Option(
                names = ID,
                paramLabel = "TEXT",
                description = "Unique id of the correction, which the customer sees. Without it, the account, the "
                        + "amount and the reason identify the correction")
        private String id;

        @Override
        protected Declaration declaration() {
            return new Declaration(OperatorRole.TREASURY, Fate.REPORTED, Topic.MONEY, "Correct a balance")
                    .field("AMOUNT", "Correction", "", "SIGNED")
                    .field(
                            ID,
                            "Reference",
                            "Each is used only once, so that repeating the correction does no harm. The "
                                    + "customer sees it.");
        }

        @Override
        public void run(final OperatorClient client) {
            final AssetView target = asset(view(), asset);
            final long units = decimal(amount);
            final List<String> warnings = warningsAbout(state(), account);
            final String what = Echo.amount(units, target) + (id == null ? "" : ", reference \"" + id + "\"");
            final String done = "Account " + account + " is adjusted by " + what;
            propose(client, withNotes("Adjust account " + account + " by " + what, warnings));
            final String reference =
                    id == null ? "" : FieldText.utf8("an id", id, ReadableTexts.MAX_PAYMENT_TEXT_LENGTH);
            if (id != null && reference.isBlank()) {
                throw new UserError("the id is empty: give one, or leave out --id");
            }
            final byte[] adjustmentId = id == null
                    ? PaymentId.derive(
                            "adjustment's terms", account + " " + target.assetId() + " " + units + " " + reason(reason))
                    : PaymentId.derive("adjustment", id);
            try {
                new OneTimeCommand(postgres, data).apply(adjustmentId, checked -> {
                    final FundRequests.Id once = new FundRequests.Id(adjustmentId, checked, reference);
                    applyAndReport(
                            client,
                            FundRequests.adjust(account, target.assetId(), units, once, reason(reason)),
                            done,
                            warnings);
                });
            } catch (final UserError ex) {
                throw Rejects.isCauseOf(RejectReason.DUPLICATE_DEPOSIT, ex) ? repeated() : ex;
            }
        }

        private UserError repeated() {
            final String identity = id == null ? "the same account, amount and reason" : "this id";
            return new UserError("rejected, " + RejectReason.DUPLICATE_DEPOSIT + ": an adjustment with " + identity
                    + " was made before; the balance is unchanged"
                    + (id == null ? ". To make another, give it an --id" : ""));
        }
    }

    /** Returns the amount, unless it has more decimals than its asset. */
    private static long withinDecimals(final long units, final AssetView asset) {
        if (Decimal8.toBigDecimal(units).stripTrailingZeros().scale() > asset.decimals()) {
            throw new UserError(Echo.amount(units, asset) + " has too many decimals: deposits of " + asset.name()
                    + " have at most " + asset.decimals());
        }
        return units;
    }

    private static List<String> warningsAbout(final StateSource state, final long number) {
        final AccountView account = state.account(number);
        final List<String> warnings = new ArrayList<>();
        if (account != null && account.isClosed()) {
            warnings.add(Echo.warning("account " + number + " is closed: the money waits there until you return it"));
        }
        return warnings;
    }

    private static String withNotes(final String proposal, final List<String> notes) {
        return notes.isEmpty() ? proposal : proposal + "\n" + String.join("\n", notes);
    }
}
