package io.unidatum.exchange.cli.operator.upgrade;

import io.unidatum.exchange.cli.base.LogConfigurator;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.cluster.KnownVersions;
import io.unidatum.exchange.cli.operator.preflight.UpgradePreflight;
import io.unidatum.exchange.cli.settings.BackupSettings;
import io.unidatum.exchange.cli.settings.BackupStatusSettings;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.protocol.EncodingVersions;
import java.io.Console;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange upgrade}: checks, asks, and makes the {@link DataUpgrade}. */
@Command(
        name = "upgrade",
        description = {
            "Upgrades the data of an earlier release: migrates the ledger, switches on encoding version "
                    + EncodingVersions.MIN_SERVED + ", and takes a snapshot. This cannot be undone.",
            "Needs all nodes, PostgreSQL and a backup. The other processes wait for it. It can be repeated."
        },
        footer = {"", "'exchange manual upgrade#older-builds' has the whole procedure."})
public final class UpgradeCommand extends ClusterCommand implements UsesRunningSettings {
    private static final int IS_NEEDED = 3;

    @Mixin
    private OperatorSettings operator;

    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private BackupSettings backup;

    @Mixin
    private BackupStatusSettings backupStatus;

    @Option(
            names = "--check",
            description = "Change nothing. Exit code 0: no upgrade is needed; " + IS_NEEDED
                    + ": it can be made; 1: something prevents it")
    private boolean onlyChecks;

    @Option(names = "--yes", description = "Do not ask for confirmation")
    private boolean isConfirmed;

    @Option(names = "--have-backup", description = "You have a backup that BACKUP_STATUS does not show")
    private boolean hasBackup;

    /** Creates the command; picocli injects its options. */
    public UpgradeCommand() {}

    @Override
    public Integer call() {
        LogConfigurator.level("error");
        try (OperatorClient client = OperatorClient.connect(data, operator, cluster, network)) {
            final DataUpgrade upgrade = new DataUpgrade(client, cluster.members(), this::report);
            if (upgrade.stage() == DataUpgrade.Stage.CURRENT) {
                out().println("The data needs no upgrade");
                return 0;
            }
            final DataSource ledger = postgres.primaryConnections(data, "exchange-upgrade");
            final boolean isOld = upgrade.stage() == DataUpgrade.Stage.OLD;
            if (isOld) {
                out().println("The data has encoding version " + upgrade.version() + ", and needs an upgrade");
                check(ledger);
            } else {
                out().println("The upgrade of the data is unfinished");
            }
            if (onlyChecks) {
                return IS_NEEDED;
            }
            if (isOld && !isConfirmed) {
                confirm();
            }
            upgrade.complete(ledger);
            return 0;
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        } finally {
            out().flush();
        }
    }

    private void check(final DataSource ledger) {
        // A node of an earlier build shows that the exchange has not been stopped.
        KnownVersions.require(cluster.members(), EncodingVersions.LAST);
        final UpgradePreflight preflight = new UpgradePreflight(out());
        preflight.ledger(ledger, postgres.server.host);
        if (!hasBackup) {
            preflight.backup(backupStatus.endpoints().orElse(List.of(network.connectHost() + ":" + backup.statusPort)));
        }
        if (!preflight.isClean()) {
            throw new UserError("nothing was changed: correct the lines marked FAILED first");
        }
    }

    private void confirm() {
        final Console terminal = System.console();
        if (terminal == null) {
            throw new UserError("nothing was changed. To upgrade without a terminal, add --yes");
        }
        out().flush();
        final String answer = terminal.readLine("Afterwards only a backup leads back. Type 'upgrade' to go on: ");
        if (answer == null || !answer.strip().equals("upgrade")) {
            throw new UserError("nothing was changed");
        }
    }
}
