package io.unidatum.exchange.cli.operator.admin.funds;

import io.unidatum.exchange.cli.bank.PaymentId;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.FieldText;
import io.unidatum.exchange.cli.operator.admin.action.OneTimeCommand;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.protocol.ReadableTexts;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.order.MoveFundsEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.sql.Connection;
import java.sql.SQLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Moves fees to an ordinary account. No reserve needs to stay in the fee accounts. A rebate is paid from the taker's
 * fee of the same trade, and a booked network fee from the fee of the same withdrawal.
 */
@Command(
        name = "collect-fees",
        description = {
            "Moves fees to an account of your own, from which you trade or withdraw as usual.",
            "Each id moves an asset's fees only once: repeating it has no effect."
        },
        footer = {"", "Example: exchange admin collect-fees trading USD all 1200 --id 2026-12"})
public final class CollectFeesAction extends AdminAction implements UsesRunningSettings {
    public static final String ID = "--id";

    @Mixin
    private PostgresSettings postgres;

    @Parameters(index = "0", paramLabel = "FEES", description = "trading (account 1) or withdrawal (account 2)")
    private FeeSource source;

    @Parameters(index = "1", paramLabel = "ASSET", description = "Name or number of the asset")
    private String asset;

    @Parameters(index = "2", paramLabel = "AMOUNT", description = "At most 8 decimals, or 'all'")
    private String amount;

    @Parameters(index = "3", paramLabel = "ACCOUNT", description = "Your own account")
    private long account;

    @Option(
            names = ID,
            paramLabel = "TEXT",
            required = true,
            description = "Name of this collection, such as its month. The account's statement shows it")
    private String id;

    @Option(names = "--new-account", description = "Confirm that an account which has never received fees is your own")
    private boolean isNewAccount;

    @Option(names = ActionForm.REASON, paramLabel = "TEXT", description = "Reason for the audit log")
    private String reason = "";

    @Override
    protected Declaration declaration() {
        return new Declaration(OperatorRole.TREASURY, Fate.REPORTED, Topic.MONEY, "Collect fees")
                .about("Moves fees to an account of your own, from which you trade or withdraw as usual. "
                        + "The view Revenue shows how much there is.")
                .field("FEES", "Kind", "")
                .field("AMOUNT", "Amount", "")
                .field("ACCOUNT", "Your account", "")
                .field("--new-account", "This account is ours, and receives fees for the first time", "")
                .field(ID, "Reference", "Such as the month. Each moves an asset’s fees only once.")
                .choice("trading", "Trading fees")
                .choice("withdrawal", "Withdrawal fees");
    }

    @Override
    public void run(final OperatorClient client) {
        final AssetView target = asset(view(), asset);
        final String reference = reference();
        final String recordedReason = reason(reason);
        final AccountView recipient = activeRecipient();
        final long units = units(client, target);
        if (units == 0) {
            reportUnchanged("There are no " + fees(target) + " left to collect");
            return;
        }
        final String owner = confirmedOwner(recipient);
        final byte[] moveId = PaymentId.derive("collect-fees " + source + " " + target.assetId(), reference);

        final String what = Echo.amount(units, target) + " of " + source + " fees";
        final String where = " to account " + account + ", with the id " + reference;
        propose(client, "Move " + what + where + "\n" + ActionForm.PAYEE + owner);
        try {
            new OneTimeCommand(postgres, data).apply(moveId, checkedSequence -> {
                final AdminRequest request = commands -> {
                    final MoveFundsEncoder command =
                            commands.account(source.account()).moveFunds();
                    Hash256.put(command.moveId(), moveId);
                    command.toAccount(account)
                            .assetId(target.assetId())
                            .amount(units)
                            .checkedSequence(checkedSequence)
                            .reason(recordedReason)
                            .reference(reference);
                };
                applyAndReport(client, request, "Moved " + what + where);
            });
        } catch (final UserError ex) {
            // With an explicit amount, a repeated id is an error: the earlier collection may have moved a different
            // amount.
            if (!isAll() || !Rejects.isCauseOf(RejectReason.DUPLICATE_DEPOSIT, ex)) {
                throw explained(ex, target, reference);
            }
            reportUnchanged("The " + collectedBefore(target, reference));
        }
    }

    private String reference() {
        if (id.isBlank()) {
            throw new UserError("the id is empty: name this collection, such as 2026-12");
        }
        return FieldText.utf8("an id", id.strip(), ReadableTexts.MAX_PAYMENT_TEXT_LENGTH);
    }

    private AccountView activeRecipient() {
        final AccountView recipient = account < ReservedAccounts.FIRST_CUSTOMER ? null : state().account(account);
        if (recipient == null) {
            throw new UserError("there is no account " + account + " that can trade and withdraw: create one from "
                    + ReservedAccounts.FIRST_CUSTOMER + " on with 'exchange admin create-account'");
        }
        if (!recipient.isActive()) {
            throw new UserError("account " + account + " is " + (recipient.isClosed() ? "closed" : "blocked")
                    + ": choose another, or see 'exchange admin set-account --help'");
        }
        return recipient;
    }

    /** Returns the recipient's owner. A mistyped number is usually a customer's, who could withdraw the fees. */
    private String confirmedOwner(final AccountView recipient) {
        try (Connection connection = postgres.connections(data, "exchange-fees").getConnection()) {
            final FeeRecipient known =
                    FeeRecipient.read(connection, account, recipient.master().account());
            if (!known.hasReceivedFees() && !isNewAccount) {
                throw new UserError("account " + account + " has never received fees. It belongs to " + known.owner()
                        + ". If it is your own, confirm that: see '--new-account'");
            }
            return known.owner();
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        }
    }

    private boolean isAll() {
        return amount.strip().equalsIgnoreCase("all");
    }

    private long units(final OperatorClient client, final AssetView target) {
        if (!isAll()) {
            final long units = decimal(amount);
            if (units <= 0) {
                throw new UserError("the amount must be above 0");
            }
            return units;
        }
        final long all = uncollected(target);
        // Fees keep accruing after a dry run, so more would move than was approved and counted towards a daily limit.
        if (client.isDryRun()) {
            throw new UserError(
                    all == 0
                            ? "there are no " + fees(target) + " left to collect"
                            : "name the amount, so that exactly that is approved: " + Echo.amount(all, target)
                                    + " can be collected now");
        }
        return all;
    }

    private long uncollected(final AssetView target) {
        return source.uncollected(state()).getOrDefault(target.name(), 0L);
    }

    private String fees(final AssetView target) {
        return source + " fees in " + target.name();
    }

    private String collectedBefore(final AssetView target, final String reference) {
        return fees(target) + " were collected with the id " + reference + " before";
    }

    /** The usual explanations of these rejects speak of deposits and of customers' balances. */
    private UserError explained(final UserError error, final AssetView target, final String reference) {
        if (Rejects.isCauseOf(RejectReason.DUPLICATE_DEPOSIT, error)) {
            return new UserError("rejected, " + RejectReason.DUPLICATE_DEPOSIT + ": the "
                    + collectedBefore(target, reference) + "; nothing has moved");
        }
        if (Rejects.isCauseOf(RejectReason.INSUFFICIENT_BALANCE, error)) {
            return new UserError("rejected, " + RejectReason.INSUFFICIENT_BALANCE + ": only "
                    + Echo.amount(uncollected(target), target) + " of " + source + " fees can be collected");
        }
        return error;
    }
}
