package io.unidatum.exchange.cli.operator.recovery;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;

import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.fixtures.postgres.PostgresBinaries;
import io.unidatum.exchange.fixtures.postgres.PreparedData;
import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.node.ExchangeNode;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.node.standby.Standby;
import io.unidatum.exchange.node.standby.StandbyOptions;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.runtime.settings.EndpointList;
import io.unidatum.exchange.runtime.site.LeaseHolder;
import io.unidatum.exchange.runtime.site.SiteLease;
import io.unidatum.exchange.runtime.site.Witness;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.awaitility.Awaitility;

/** A first site of one node, a witness, three standbys, and a PostgreSQL replica that connects through standby 0. */
final class TwoSites implements AutoCloseable {
    static final String SECRET = "the promotion secret";
    static final String HOST = "127.0.0.1";

    private static final String HOSTS = String.join(",", HOST, HOST, HOST);

    private final InProcessExchange exchange =
            new ExchangeBuilder().fundedAccounts(2).launch();

    final ExchangeTestCluster first = exchange.cluster();
    final List<MemberEndpoints> members = MemberEndpoints.parse(HOSTS, FreePorts.basePort(3));

    /** Reserved ports on which nothing listens. */
    final MemberEndpoints unreachable = new MemberEndpoints(0, HOST, FreePorts.basePort(1));

    final Standby[] standbys = new Standby[members.size()];
    final Witness witness;
    final EmbeddedPostgres replica;

    private final Path folder;
    private final AtomicLong leaseOffsetNs = new AtomicLong();
    private final NanoClock leaseClock = () -> System.nanoTime() + leaseOffsetNs.get();
    private final int relayPort = FreePorts.basePort(1);

    TwoSites(final Path folder) {
        this.folder = folder;
        witness = exchange.add(this::startWitness);
        replica = exchange.add(this::startReplica);
    }

    /** Returns the settings of an operator on the second site. */
    Map<String, String> settings() {
        return Map.of(
                "DATA_DIR",
                folder.toString(),
                "CLUSTER_HOSTS",
                HOSTS,
                "CLUSTER_BASE_PORT",
                Integer.toString(members.get(0).firstPort()),
                "STANDBY_OF",
                HOST,
                "STANDBY_OF_BASE_PORT",
                Integer.toString(first.members().get(0).firstPort()),
                "POSTGRES_PORT",
                Integer.toString(replica.getPort()),
                "POSTGRES_DB",
                PreparedData.TEMPLATE,
                "POSTGRES_USER",
                "promoter",
                "POSTGRES_PASSWORD",
                "postgres",
                "DECOIN_NODE_URL",
                "none");
    }

    String witnessAddress() {
        return HOST + ":" + witness.port();
    }

    /** Starts requesting a lease as a process of the first site, which records a revocation in the given file. */
    SiteLease lease(final Path file) throws IOException {
        return exchange.keep(new SiteLease(
                new LeaseHolder(
                        List.of(first.members().get(0).status()), LeaseHolder.FIRST_EPOCH, LeaseHolder.NOT_EMPTY, file),
                witnessAddress(),
                members.stream().map(MemberEndpoints::status).toList(),
                SiteLease.LENGTH));
    }

    /** Advances the clocks of all grantors. */
    void ageLeases(final Duration time) {
        leaseOffsetNs.addAndGet(time.toNanos());
    }

    void stop(final int member) {
        CloseHelper.close(standbys[member]);
        standbys[member] = null;
    }

    void restart(final int member, final Consumer<StandbyOptions> changes) {
        stop(member);
        final StandbyOptions options = new StandbyOptions();
        options.firstSite = first.members();
        options.secret = SECRET;
        options.leaseClock = leaseClock;
        options.postgres = EndpointList.of(unreachable.ingress());
        options.postgresPort = relayPort + member;
        changes.accept(options);
        standbys[member] = Standby.launch(context(member), options);
        standbys[member].released().thenRunAsync(() -> {
            stop(member);
            exchange.keep(ExchangeNode.launch(context(member)));
        });
        if (member == 0) {
            awaitFact(member, "hasReplica", true);
        }
    }

    void awaitFact(final int member, final String name, final Object value) {
        await(
                name + "=" + value + " at standby " + member,
                () -> value.equals(standbys[member].health().toMap().get(name)));
    }

    ExchangeNodeContext context(final int member) {
        final ExchangeNodeContext ctx = first.context(0);
        ctx.members = members;
        ctx.memberId = member;
        ctx.dataDir = folder.resolve("node-" + member);
        ctx.aeronDirectoryName += "-standby-" + member;
        ctx.housekeeping.scrubPauseNs = 1;
        return ctx;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(standbys);
        CloseHelper.quietClose(exchange);
    }

    private Witness startWitness() throws IOException {
        final Path secrets = Files.createDirectories(folder.resolve("secrets"));
        Files.writeString(secrets.resolve("promotion.secret"), SECRET);
        first.operatorKey().save(secrets.resolve("operator.key"));
        return new Witness(HOST, 0, folder.resolve("witness"), SECRET, leaseClock);
    }

    private EmbeddedPostgres startReplica() throws IOException, SQLException {
        writeLedger();
        Files.createFile(folder.resolve("postgres/standby.signal"));
        Files.writeString(
                folder.resolve("postgres/postgresql.auto.conf"),
                "primary_conninfo = 'host=%s port=%d'%nwal_retrieve_retry_interval = 100ms%n"
                        .formatted(HOST, relayPort));
        return startPostgres();
    }

    private void writeLedger() throws IOException, SQLException {
        PreparedData.copyTo(folder.resolve("postgres"));
        try (EmbeddedPostgres primary = startPostgres();
                Connection connection =
                        primary.getDatabase("postgres", PreparedData.TEMPLATE).getConnection()) {
            final LedgerAdapter ledger = exchange.launchLedger(ctx -> {
                ctx.postgres.port = primary.getPort();
                ctx.postgres.database = PreparedData.TEMPLATE;
                ctx.postgres.user = "postgres";
            });
            try (ledger) {
                Awaitility.await("the keys in the ledger")
                        .until(() -> Sql.is(connection, "SELECT count(*) > 1 FROM principals"));
            }
            Sql.execute(connection, """
                    CREATE ROLE writer LOGIN IN ROLE pg_read_all_data, pg_write_all_data;
                    CREATE ROLE promoter LOGIN IN ROLE writer;
                    GRANT EXECUTE ON FUNCTION pg_promote TO promoter""");
        }
    }

    private EmbeddedPostgres startPostgres() throws IOException {
        return PostgresBinaries.start(
                builder -> builder.setDataDirectory(folder.resolve("postgres")).setCleanDataDirectory(false));
    }
}
