package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestJournal;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.membership.TakeOver;
import io.unidatum.exchange.node.service.ServiceFacts;
import io.unidatum.exchange.node.standby.Fencing;
import io.unidatum.exchange.node.standby.FirstSite;
import io.unidatum.exchange.node.standby.Promotion;
import io.unidatum.exchange.node.standby.SiteSurvey;
import io.unidatum.exchange.node.standby.Standby;
import io.unidatum.exchange.node.standby.StandbyOptions;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a second site that follows the first and then takes over. The tests run in order and build on each other. */
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Slow
class StandbyTest {
    private static final long ONE = 100_000_000L;
    private static final String SECRET = "the promotion secret";
    private static final Standby[] STANDBYS = new Standby[3];

    private static ExchangeTestCluster first;
    private static ExchangeTestCluster second;

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    @BeforeAll
    static void launch() throws IOException {
        first = ExchangeTestCluster.launch(3);
        first.bootstrap(2);
        second = new ExchangeTestCluster(3, ctx -> {});
    }

    @AfterAll
    static void close() {
        CloseHelper.quietCloseAll(STANDBYS);
        CloseHelper.quietCloseAll(first, second);
    }

    @Test
    @Order(1)
    void shouldFollowThroughSnapshotsElectionsAndItsOwnRestart() throws Exception {
        start(0);
        trade(first);
        awaitComplete(0);
        first.takeSnapshot();
        start(1);
        awaitSnapshot(0);
        STANDBYS[0].close();
        final int leader = first.awaitLeader();
        first.abort(leader);
        first.awaitLeader();
        first.start(leader);
        trade(first);
        first.awaitSameJournals();
        first.takeSnapshot();
        start(0);
        start(2);

        for (int member = 0; member < STANDBYS.length; member++) {
            awaitComplete(member);
            awaitSnapshot(member);
        }
        final URI metrics = URI.create("http://" + second.members().get(0).status() + "/metrics");
        try (InputStream page = metrics.toURL().openStream()) {
            assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
                    .contains(
                            "exchange_standby_lag_ms{",
                            "exchange_standby_postgres_lag_ms{",
                            "exchange_standby_failing{");
        }
    }

    @Test
    @Order(2)
    void shouldNotTakeOverByMistake() throws IOException {
        await("a standby that is well", () -> STANDBYS[0].health().status() == HealthStatus.UP);

        final SiteSurvey site = new SiteSurvey(second.members(), line -> {});
        final FirstSite running = new FirstSite(site, List.of(), null);
        assertThatThrownBy(() -> Fencing.prepare(site, running, null, true, SECRET, line -> {}))
                .hasMessageContaining("the first site is not off");
        assertThatThrownBy(() -> promotion("a guess").startNodes())
                .hasMessageContaining("the secret is missing or wrong");
        STANDBYS[2].close();
        assertThatThrownBy(() -> second.start(2)).hasMessageContaining("is a standby's folder");
    }

    @Test
    @Order(3)
    void shouldTakeOverWithTheLongestLog() throws Exception {
        trade(first);
        awaitComplete(0);
        STANDBYS[0].close();
        trade(first);
        first.awaitSameJournals();
        // Closing a session advances the cluster time without writing an event.
        await(
                "the end of all sessions",
                () -> first.node(first.awaitLeader()).facts().sessions() == 0);
        awaitComplete(1);
        final ServiceFacts before = first.node(first.awaitLeader()).facts();
        final List<TestJournal.Frame> journal = first.journal(0);
        for (int member = 0; member < first.size(); member++) {
            first.abort(member);
        }
        start(0);
        start(2);

        final TakeOver takeOver = promotion(SECRET).startNodes();

        assertThat(takeOver.sequence()).isEqualTo(before.lastSequence());
        assertThat(takeOver.timeNs()).isEqualTo(before.clusterTime());
        await("three nodes", () -> IntStream.range(0, second.size()).allMatch(member -> second.node(member) != null));
        trade(second);
        second.awaitSameJournals();
        for (int member = 0; member < second.size(); member++) {
            assertThat(second.journal(member))
                    .hasSizeGreaterThan(journal.size())
                    .startsWith(journal.toArray(TestJournal.Frame[]::new));
        }
        assertThat(second.journal(0).get(journal.size()).firstSequence())
                .isGreaterThan(TimeUnit.NANOSECONDS.toMicros(before.clusterTime()));
        assertThat(promotion(SECRET).startNodes()).isEqualTo(takeOver);
    }

    private static Promotion promotion(final String secret) throws IOException {
        return new Promotion(new SiteSurvey(second.members(), line -> {}), secret, 0, line -> {});
    }

    private static void start(final int member) {
        final StandbyOptions options = new StandbyOptions();
        options.firstSite = first.members();
        options.secret = SECRET;
        options.snapshotInterval = Duration.ofMillis(200);
        final Standby standby = Standby.launch(second.context(member), options);
        STANDBYS[member] = standby;
        standby.released().thenRunAsync(() -> {
            standby.close();
            second.start(member);
        });
    }

    private static void awaitComplete(final int member) {
        first.awaitSameJournals();
        final long committed = first.node(first.awaitLeader()).facts().commitPosition();
        await(
                "the log at standby " + member,
                () -> (Long) STANDBYS[member].health().toMap().get("commitPosition") >= committed);
    }

    private static void awaitSnapshot(final int member) {
        final long position = first.newestSnapshot(first.awaitLeader());
        await("the snapshot at standby " + member, () -> second.newestSnapshot(member) == position);
    }

    private static void trade(final ExchangeTestCluster site) {
        try (TestSession gateway = site.connect(first.gatewayKey())) {
            for (int i = 0; i < 5; i++) {
                accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.SELL, 100 * ONE, ONE));
                accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT + 1, DEC_USD, Side.BUY, 100 * ONE, ONE));
            }
        }
    }
}
