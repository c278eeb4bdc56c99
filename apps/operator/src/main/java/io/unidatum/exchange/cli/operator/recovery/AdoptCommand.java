package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.DecoinSettings;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code exchange settlement adopt}: repairs what a restore has lost, and resumes settlement.
 */
@Command(
        name = "adopt",
        description = {
            "After a restore: finds the exchange's own transfers on the DeCoin chain that the records lack, "
                    + "adds them, and resumes settlement, deposits and withdrawals.",
            "Nothing is paid twice: a paid withdrawal that restored nodes do not know is taken off its account, "
                    + "whether a network, a bank or a custodian has paid it.",
            "Keys that were revoked and accounts that were blocked or closed become so again, and log-ins that have "
                    + "changed are locked. Other lost changes are listed with their commands."
        },
        footer = {
            "",
            "Exit code 0: all is repaired and settlement has resumed; 1: something is left for you to do, and the "
                    + "last lines say what.",
            "Afterwards 'exchange reconcile' proves that state machine, ledger and chain agree."
        })
final class AdoptCommand extends ClusterCommand implements UsesRunningSettings {
    @Mixin
    private OperatorSettings operator;

    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private DecoinSettings decoin;

    @Option(names = "--dry-run", description = "Only show what would be adopted")
    private boolean dryRun;

    @Option(
            names = "--before",
            paramLabel = "DATABASE",
            defaultValue = "exchange_before_restore",
            description = "Database from before the restore, on the same server, if there is one: it has the "
                    + "changes that the restore has lost")
    private String before;

    /** Creates the command; picocli injects its options. */
    AdoptCommand() {}

    @Override
    public Integer call() {
        try (OperatorClient client = OperatorClient.connect(data, operator, cluster, network)) {
            final Optional<DataSource> old = Optional.of(postgres.connections(data, "exchange-adopt", before));
            final String ownKey = operator.key(data).publicKeyHex();
            final DataSource database = postgres.connections(data, "exchange-adopt");
            final boolean hasDecoin = decoin.concerns(database);
            return new RecoveryRun(client, ownKey, database, old, hasDecoin, out()).run(dryRun) ? 0 : 1;
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        } finally {
            out().flush();
        }
    }
}
