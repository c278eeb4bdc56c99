package io.unidatum.exchange.gateway;

import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.ledger.TestPostgres;
import java.time.Duration;
import javax.sql.DataSource;
import org.agrona.CloseHelper;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A PostgreSQL database and the real ledger adapter that writes to it. Tests can stop and restart the adapter. Not
 * thread safe.
 */
public final class Books implements AutoCloseable {

    private static final Duration READ_WAIT = Duration.ofSeconds(10);
    private static final int TAKE_OVER_MS = 200;

    private final Exchange exchange;
    private final TestPostgres postgres;
    private final String database;
    private final String servers;
    private LedgerAdapter ledger;

    public Books(final Exchange exchange) {
        this(exchange, TestPostgres.shared(), "127.0.0.1");
    }

    /** Creates the database on the given primary. {@code servers} is the ledger's POSTGRES_HOST. */
    public Books(final Exchange exchange, final TestPostgres postgres, final String servers) {
        this.postgres = postgres;
        this.servers = servers;
        this.database = postgres.createLastingDatabase();
        this.exchange = exchange;
        startLedger();
    }

    public static DataSource dataSource(final String url) {
        final PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url);
        return source;
    }

    public void startLedger() {
        final LedgerContext ctx = new LedgerContext();
        ctx.members = exchange.cluster().members();
        ctx.statusPort = 0;
        ctx.takeOverMs = TAKE_OVER_MS;
        ctx.postgres.host = servers;
        ctx.postgres.port = postgres.port();
        ctx.postgres.database = database;
        ctx.postgres.user = TestPostgres.USER;
        ledger = LedgerAdapter.launch(ctx);
    }

    public String postgresUrl() {
        return postgres.url(database);
    }

    /** Configures a gateway to use this database. */
    public void configure(final GatewayContext ctx) {
        ctx.neighbours.postgresUrl = postgresUrl();
        ctx.neighbours.postgresUser = TestPostgres.USER;
        ctx.limits.readWait = READ_WAIT;
    }

    public int statusPort() {
        return ledger.statusPort();
    }

    public void stopLedger() {
        ledger.close();
        ledger = null;
    }

    public void awaitWritten(final long sequence) {
        await().until(() -> ledger.committedSequence() >= sequence);
    }

    /** Starts a gateway with the given timeout for reading old orders, without waiting for it to catch up. */
    public EdgeGateway startGateway(final Duration readWait) {
        return exchange.startGateway(ctx -> {
            configure(ctx);

            ctx.limits.readWait = readWait;
        });
    }

    /** Starts a gateway with a generous timeout for reading old orders, and waits until it is ready. */
    public EdgeGateway gateway() {
        return gateway(READ_WAIT);
    }

    /** Starts a gateway and waits until it is ready. */
    public EdgeGateway gateway(final Duration readWait) {
        final EdgeGateway gateway = startGateway(readWait);
        new RestClient(gateway.restPort()).awaitReady();
        return gateway;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(ledger);
    }
}
