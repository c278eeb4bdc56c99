package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.ComponentContext;
import io.unidatum.exchange.ledger.rows.LedgerFault;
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
import javax.sql.DataSource;

/** The configuration of a {@link LedgerAdapter}. Not thread safe; it must not be modified after launch. */
public final class LedgerContext extends ComponentContext {
    /** The value of {@link #maxBatchRows} in production. Only tests and benchmarks use another. */
    public static final int DEFAULT_MAX_BATCH_ROWS = 30_000;

    /** The batches that can be in flight to PostgreSQL, and the one that is filled meanwhile. */
    public static final int MAX_UNWRITTEN_BATCHES = BatchTransactions.MAX_IN_FLIGHT + 1;

    private static final int MIN_POOL_SIZE = 2;

    /** The port of the status server. Tests use 0 to bind any free port. */
    @Setting(name = "LEDGER_STATUS_PORT", text = "Port on which the ledger adapter serves /health and /metrics")
    public int statusPort = 9_061;

    /** The file from which the caller loads {@link #adapterKey}. */
    @Setting(name = "ADAPTER_KEY_FILE", text = "Ed25519 key with which the ledger adapter authenticates to the cluster")
    public Path adapterKeyFile = Path.of("DATA_DIR/secrets/adapter.key");

    /**
     * The duration of the active adapter's lease, measured by the database's clock. It should exceed the longest
     * expected process pause.
     */
    @Setting(
            name = "LEDGER_TAKEOVER_MS",
            min = 200,
            allowed = "milliseconds",
            text = "How long the active ledger adapter may be silent before a standby takes over. If its process "
                    + "ends, a standby takes over at once")
    public int takeOverMs = 3_000;

    /**
     * The key, with the adapter role, that authenticates this process to the cluster. Without it the adapter sends no
     * commands: the journal is not acknowledged, deposits are not credited, withdrawals do not end.
     */
    public Ed25519Key adapterKey;

    /**
     * The PostgreSQL connection settings. The database must exist and the user must be able to create tables. With
     * several hosts, the primary is used.
     */
    public PostgresOptions postgres = new PostgresOptions();

    public TraceSettings trace = TraceSettings.OFF;

    /** Whether the database and the cluster are throwaway copies, which may be at any encoding version. */
    public boolean isScratchCopy;

    /** The maximum size of the connection pool that the companions share. */
    int poolSize = 4;

    /**
     * The row count at which a batch is full. Only a very large command is split across batches. There are three
     * batches, and a row takes up to about 500 bytes of heap.
     */
    public int maxBatchRows = DEFAULT_MAX_BATCH_ROWS;

    /** How long a call to PostgreSQL may take; migrations may take longer. */
    public int callTimeoutS = 60;

    /** The application name of this process's PostgreSQL connections, unique to the process. */
    final String holder =
            "exchange-ledger " + Long.toHexString(ThreadLocalRandom.current().nextLong());

    /** The companions to run. The adapter starts and closes them. */
    public final List<LedgerCompanion> companions = new ArrayList<>();

    /**
     * Called once, on one of the adapter's threads, with the fault that stopped it. The fault is also logged and shown
     * in {@code /health}. The process should then exit with an error, but the handler must not close the adapter.
     */
    public Consumer<LedgerFault> faultHandler = fault -> {};

    /** Returns unpooled connections without a call timeout, for a companion whose statements may take hours. */
    public DataSource connectionsWithoutTimeout() {
        return PostgresAccess.withoutTimeout(this);
    }

    void conclude() {
        checkSettings();
        Checks.check(poolSize >= MIN_POOL_SIZE, "at least " + MIN_POOL_SIZE + " PostgreSQL connections are needed");
        Checks.check(maxBatchRows >= 1, "a batch holds at least one row: " + maxBatchRows);
    }
}
