package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.ComponentContext;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.postgres.PostgresOptions;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.trace.TraceSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** What a {@link LedgerAdapter} needs to know. Not thread safe; not to be changed after the launch. */
public final class LedgerContext extends ComponentContext {
    private static final int MIN_POOL_SIZE = 2;

    /** For tests 0, for any free port. */
    @Setting(name = "LEDGER_STATUS_PORT", text = "Port on which the ledger adapter serves /health and /metrics")
    public int statusPort = 9_061;

    /** Where {@link #adapterKey} is kept; read by whoever sets it. */
    @Setting(name = "ADAPTER_KEY_FILE", text = "Ed25519 key with which the ledger adapter authenticates to the cluster")
    public Path adapterKeyFile = Path.of("DATA_DIR/secrets/adapter.key");

    /** By the database's clock; longer than a process is ever held up here. */
    @Setting(
            name = "LEDGER_TAKEOVER_MS",
            min = 200,
            allowed = "milliseconds",
            text = "How long the active ledger adapter may be silent before a standby takes over. If its process "
                    + "ends, a standby takes over at once")
    public int takeOverMs = 3_000;

    /**
     * The key by which the cluster knows the adapter; its role is adapter. Without it the adapter sends no commands:
     * the journal is not acknowledged, deposits are not credited, withdrawals do not end.
     */
    public Ed25519Key adapterKey;

    /** A database that exists, and a user who may create tables in it. Of several hosts the primary is written to. */
    public PostgresOptions postgres = new PostgresOptions();

    public TraceSettings trace = TraceSettings.OFF;

    /** The largest number of connections, companions' included. */
    int poolSize = 4;

    /** The rows at which a batch takes no further command. One command's rows always stay together. */
    public int maxBatchRows = 20_000;

    /** How long a call to PostgreSQL may take; migrations may take longer. */
    int callTimeoutS = 60;

    /** The name that all of this process's connections to PostgreSQL have, and no other process's. */
    final String holder =
            "exchange-ledger " + Long.toHexString(ThreadLocalRandom.current().nextLong());

    /** What works on the ledger's tables; not started yet. */
    public final List<LedgerCompanion> companions = new ArrayList<>();

    /**
     * Told once, from one of the adapter's threads, what has stopped it for good; it is in the log and in {@code
     * /health} too. A process should end with an error then. Must not close the adapter itself.
     */
    public Consumer<LedgerFault> faultHandler = fault -> {};

    void conclude() {
        checkSettings();
        Checks.check(poolSize >= MIN_POOL_SIZE, "at least " + MIN_POOL_SIZE + " PostgreSQL connections are needed");
        Checks.check(maxBatchRows >= 1, "a batch holds at least one row: " + maxBatchRows);
    }
}
