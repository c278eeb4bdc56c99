package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.DepositLookup;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.sql.Connection;
import java.sql.SQLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Actions on balances. */
final class FundActions {
    private FundActions() {}

    @Command(
            name = "deposit",
            description = "Credits an account. Each deposit id is credited only once: repeating it has no effect.")
    static final class Deposit extends AdminAction implements UsesRunningSettings {
        @Mixin
        private PostgresSettings postgres;

        @Parameters(index = "0", paramLabel = "ACCOUNT", description = "Account to credit")
        private long account;

        @Parameters(index = "1", paramLabel = "ASSET", description = "Name or number of the asset")
        private String asset;

        @Parameters(index = "2", paramLabel = "AMOUNT", description = "At most 8 decimals")
        private String amount;

        @Option(
                names = "--id",
                paramLabel = "TEXT",
                required = true,
                description = "Unique id of the deposit: a chain transaction (64 hex digits), or any text")
        private String id;

        @Override
        void run(final OperatorClient client) {
            final AssetView target = asset(view(), asset);
            final long units = decimal(amount);
            propose(client, "Credit account " + account + " with " + Decimal8.format(units) + " " + target.name());
            final byte[] depositId = Bootstrap.transactionId(id);
            final String done =
                    "Account " + account + " is credited with " + Decimal8.format(units) + " " + target.name();
            try {
                applyAndReport(client, AdminRequests.deposit(account, target.assetId(), units, depositId), done);
            } catch (final UserError ex) {
                if (!Rejects.isCauseOf(RejectReason.DEPOSIT_NOT_CHECKED, ex)) {
                    throw ex;
                }
                // The cluster has evicted old deposit ids, so it cannot rule out a duplicate. Search the ledger in
                // PostgreSQL and retry.
                final long checked = searchLedger(depositId);
                applyAndReport(
                        client,
                        AdapterCommands.deposit(account, target.assetId(), units, depositId, checked)::encode,
                        done);
            }
        }

        /**
         * Checks that the ledger has no deposit with this id, and returns the last journal sequence that the search
         * covered.
         */
        private long searchLedger(final byte[] depositId) {
            try (Connection connection =
                    postgres.connections(data, "exchange-deposit").getConnection()) {
                final DepositLookup lookup = DepositLookup.of(connection, depositId);
                if (lookup.isBooked()) {
                    throw Rejects.error(RejectReason.DUPLICATE_DEPOSIT);
                }
                return lookup.checkedSequence();
            } catch (final SQLException ex) {
                throw postgres.unusable(ex);
            }
        }
    }

    @Command(name = "adjust", description = "Corrects a balance, up or down.")
    static final class Adjust extends AdminAction {
        @Parameters(index = "0", paramLabel = "ACCOUNT", description = "Account number")
        private long account;

        @Parameters(index = "1", paramLabel = "ASSET", description = "Name or number of the asset")
        private String asset;

        @Parameters(
                index = "2",
                paramLabel = "AMOUNT",
                description = "Signed, at most 8 decimals; write -- before a negative amount")
        private String amount;

        @Option(names = "--reason", paramLabel = "TEXT", required = true, description = "Reason for the audit log")
        private String reason;

        @Override
        void run(final OperatorClient client) {
            final AssetView target = asset(view(), asset);
            final long units = decimal(amount);
            propose(client, "Adjust account " + account + " by " + Decimal8.format(units) + " " + target.name());
            applyAndReport(
                    client,
                    AdminRequests.adjust(account, target.assetId(), units, reason(reason)),
                    "Account " + account + " is adjusted by " + Decimal8.format(units) + " " + target.name());
        }
    }
}
