package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.base.LogConfigurator;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.node.backup.BackupException;
import io.unidatum.exchange.node.backup.BackupRestore;
import java.nio.file.Path;
import java.sql.SQLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code exchange restore}: restores nodes from a backup, or lists the records in PostgreSQL that are newer than it.
 */
@Command(
        name = "restore",
        description = {
            "Restores nodes from a backup into empty folders. Use the same backup for every node.",
            "With --compare-with-postgres it changes nothing, and lists what PostgreSQL has beyond the backup.",
            "Exit code of the comparison: 0 if nothing is lost, 1 if something is."
        },
        footer = {"", "'exchange manual backup#restore' has the whole procedure."})
public final class RestoreCommand extends DataCommand implements UsesRunningSettings {
    @Mixin
    private ClusterSettings cluster;

    @Mixin
    private PostgresSettings postgres;

    @Parameters(paramLabel = "BACKUP", description = "A backup's folder")
    private Path backup;

    @Option(
            names = "--member",
            paramLabel = "NUMBER",
            description = "Only restore this node; default: all of CLUSTER_HOSTS")
    private Integer member;

    @Option(
            names = "--node-dir",
            paramLabel = "FOLDER",
            description = "With --member: the node's folder (its CLUSTER_DIR); default: DATA_DIR/node-I")
    private Path nodeDir;

    @Option(names = "--check", description = "Only verify the backup")
    private boolean checkOnly;

    @Option(names = "--compare-with-postgres", description = "Only list what PostgreSQL has beyond the backup")
    private boolean compare;

    @Option(
            names = "--after-sequence",
            paramLabel = "SEQUENCE",
            description = "Compare from this sequence on: the last one of the restored exchange, which may be a "
                    + "little beyond the backup")
    private Long afterSequence;

    @Override
    public Integer call() {
        LogConfigurator.level(data.logLevel);
        try {
            final BackupRestore restore = new BackupRestore(backup);
            BackupCommand.print(out(), backup, restore.manifest());
            if (compare) {
                return compare(afterSequence == null ? restore.manifest().sequence() : afterSequence);
            }
            restore.verify();
            out().println("The backup is complete and unchanged.");
            if (!checkOnly) {
                restore(restore);
            }
            return 0;
        } catch (final BackupException ex) {
            throw new UserError(ex.getMessage());
        }
    }

    private void restore(final BackupRestore restore) {
        if (member == null && nodeDir != null) {
            throw new UserError("--node-dir needs --member");
        }
        final int members = cluster.members().size();
        for (int i = 0; i < members; i++) {
            if (member == null || member == i) {
                final Path folder = nodeDir == null ? data.dataDir().resolve("node-" + i) : nodeDir;
                restore.restore(folder.toAbsolutePath());
                out().println("Node " + i + " can start on " + folder);
            }
        }
        out().println("Start all " + members + " nodes, each on a folder from this backup.");
        out().println("Then 'exchange restore " + backup + " --compare-with-postgres' lists what PostgreSQL has "
                + "beyond it: see 'exchange manual backup#restore'");
        out().flush();
    }

    private int compare(final long sequence) {
        try {
            final long lost = new LostRecords(postgres.connections(data, "exchange-restore"), out()).print(sequence);
            out().flush();
            return lost == 0 ? 0 : 1;
        } catch (final SQLException ex) {
            throw new UserError("PostgreSQL at " + postgres.server.host + ":" + postgres.server.port
                    + " cannot be read: " + ex.getMessage());
        }
    }
}
