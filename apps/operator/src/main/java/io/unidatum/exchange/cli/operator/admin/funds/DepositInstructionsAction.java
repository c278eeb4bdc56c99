package io.unidatum.exchange.cli.operator.admin.funds;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.Declaration;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Fate;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.admin.action.Topic;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Currency;
import java.util.Objects;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code exchange admin deposit-instructions}: tells customers where to send an asset that has no network. */
@Command(
        name = "deposit-instructions",
        description = {
            "Sets the bank details that customers see when they deposit an asset, or shows them without options.",
            "Each customer also sees a reference of their own, by which 'import' finds the account. Needs access to "
                    + "PostgreSQL, but no key."
        },
        footer = {
            "",
            "Example: exchange admin deposit-instructions EUR --text \"Example Ltd, IBAN DE89 3704 0044 0532 0130 00\""
        })
public final class DepositInstructionsAction extends AdminAction implements UsesRunningSettings {
    public static final String TEXT = "--text";
    public static final String REMOVE = "--remove";

    private static final int MAX_TEXT_LENGTH = 1_000;

    private static final String CURRENT = "SELECT text FROM deposit_instructions WHERE asset_id = ?";
    private static final String CHANGE = """
            INSERT INTO deposit_instruction_changes (asset_id, text, author, approver)
            VALUES (?, ?::text, ?, ?::text)""";

    @Mixin
    private PostgresSettings postgres;

    @Parameters(paramLabel = "ASSET", description = "Name or number of the asset")
    private String asset;

    @ArgGroup
    private Change change;

    static final class Change {
        @Option(
                names = TEXT,
                paramLabel = "MESSAGE",
                required = true,
                description =
                        "The account's holder, number and bank; up to 1000 characters, in several lines if you wish")
        private String text;

        @Option(names = REMOVE, required = true, description = "Remove the instructions")
        private boolean remove;
    }

    @Override
    protected Declaration declaration() {
        return new Declaration(OperatorRole.TREASURY, Fate.APPLIED_AGAIN, Topic.MONEY, "Set deposit instructions")
                .needsApproval("it tells customers where to send money")
                .about("Tells customers where to send an asset that has no network. Each also sees a "
                        + "reference of their own.")
                .field(TEXT, "Instructions", "The account’s holder, number and bank.")
                .field(REMOVE, "Remove the instructions", "");
    }

    @Override
    protected boolean sendsCommands() {
        return false;
    }

    @Override
    public void run(final OperatorClient client) {
        final AssetView target = asset(view(), asset);
        try (Connection connection =
                postgres.connections(data, "exchange-instructions").getConnection()) {
            final String current = Sql.find(connection, CURRENT, row -> row.getString(1), target.assetId());
            final String text = change == null ? current : change.remove ? null : checked(change.text);
            final String warning = change == null || change.remove ? "" : decimalsWarning(target);
            final String done = text == null
                    ? target.name() + " has no deposit instructions"
                    : "Customers who deposit " + target.name() + " see these instructions:\n" + text + warning;
            if (!Objects.equals(text, current)) {
                propose(
                        client,
                        text == null
                                ? "Remove the deposit instructions of " + target.name()
                                : "Show customers who deposit " + target.name() + " these instructions:\n" + text
                                        + warning);
                beforeChange(client, done);
                Sql.change(connection, CHANGE, target.assetId(), text, by(), second());
            }
            out().println(done);
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        }
    }

    /** Returns a paragraph to append, or nothing. An asset has eight decimals until an operator changes them. */
    private static String decimalsWarning(final AssetView asset) {
        if (asset.decimals() < Decimal8.DECIMALS) {
            return "";
        }
        final String decimals = Currency.getAvailableCurrencies().stream()
                .filter(currency -> currency.getCurrencyCode().equals(asset.name()) && asset.scale() == 1)
                .map(Currency::getDefaultFractionDigits)
                .filter(digits -> digits >= 0)
                .map(String::valueOf)
                .findFirst()
                .orElse("NUMBER");
        return "\n\n"
                + Echo.warning(asset.name() + " has 8 decimals, so customers can withdraw amounts that no bank pays. "
                        + "Change them with 'exchange admin set-asset " + asset.name() + " --decimals " + decimals
                        + "'");
    }

    /** Drops invisible characters, with which an approver and a customer could see different digits. */
    private static String checked(final String typed) {
        final String text = typed.replaceAll("\\R", "\n")
                .replace('\t', ' ')
                .replaceAll("[\\p{Cc}\\p{Cf}&&[^\\n]]", "")
                .strip();
        if (text.isEmpty() || text.length() > MAX_TEXT_LENGTH) {
            throw new UserError("deposit instructions have 1 to " + MAX_TEXT_LENGTH + " characters");
        }
        if (text.indexOf('\uFFFD') >= 0) {
            throw new UserError("the instructions have characters that this locale lacks: set LANG=C.UTF-8");
        }
        return text;
    }
}
