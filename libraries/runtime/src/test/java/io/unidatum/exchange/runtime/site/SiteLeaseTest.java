package io.unidatum.exchange.runtime.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.site.LeaseGrantor.State;
import io.unidatum.exchange.testing.Rebinding;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Grantor 0 is the witness, and 1 to 3 are the standbys. */
@Timeout(30)
@Execution(ExecutionMode.CONCURRENT)
class SiteLeaseTest {
    private static final String SECRET = "the promotion secret";
    private static final Duration LENGTH = Duration.ofSeconds(3);
    private static final List<String> SITE_A = List.of("a0:9006", "a1:9016", "a2:9026");
    private static final List<String> SITE_B = List.of("b0:9006", "b1:9016", "b2:9026");
    private static final int WITNESS = 0;
    private static final int[] STANDBYS = {1, 2, 3};
    private static final int[] ALL = {1, 2, 3, WITNESS};

    private final JsonClient client = new JsonClient(Duration.ofSeconds(10));
    private final GrantorClient operator = new GrantorClient(client, SECRET);
    private final int firstPort = FreePorts.contiguous(ALL.length);
    private final StatusServer[] servers = new StatusServer[ALL.length];
    private final LeaseGrantor[] grantors = new LeaseGrantor[ALL.length];
    private final List<SiteLease> leases = new ArrayList<>();
    private volatile boolean haveCopies = true;

    @TempDir
    Path folder;

    @BeforeEach
    void launch() throws IOException {
        start(ALL);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(leases);
        CloseHelper.closeAll(servers);
    }

    @Test
    void shouldBeHeldByTheWitnessAloneOnceTheStandbysHaveEnrolledIt() throws Exception {
        enrolled().close();
        silence(STANDBYS);
        start(WITNESS);

        lease("node").await();

        assertThat(grantors[WITNESS].health().sites()).isEqualTo(Map.of(LeaseHolder.siteOf(SITE_A), 1L));
        assertThat(grantors[WITNESS].health().lastGrantMs()).isPositive();
    }

    @Test
    void shouldBeHeldByAMajorityOfTheStandbysAndEndWithIt() throws Exception {
        silence(WITNESS, 1);
        final SiteLease lease = lease("node");
        lease.await();

        silence(2);

        awaitEnd(lease);
        assertThat(folder.resolve("node")).as("an outage is no revocation").doesNotExist();
    }

    @Test
    void shouldStayRevokedAfterARestart() throws IOException {
        assertThatThrownBy(() -> new GrantorClient(client, "a guess").revoke(endpoint(WITNESS)))
                .hasMessageContaining("the secret is missing or wrong");
        assertThat(grantors[WITNESS].state()).isEqualTo(State.UNUSED);

        revoke(WITNESS);
        start(WITNESS);

        assertThatThrownBy(() -> operator.enrol(endpoint(WITNESS))).hasMessageContaining("has taken over");
        assertThatThrownBy(() -> askWitness(SITE_A, 1)).hasMessageContaining("has taken over");
        assertThat(grantors[WITNESS].health().lastGrantMs()).isEqualTo(0L);
    }

    @Test
    @Slow
    void shouldNotBeRevivedByReinstalledGrantors() throws Exception {
        enrolled().close();
        revoke(ALL);
        haveCopies = false;

        reinstall(ALL);

        assertRefused(lease("unaware of the revocation"));
        assertThatThrownBy(() -> askWitness(SITE_A, 1)).hasMessageContaining("not enrolled");
    }

    @Test
    @Slow
    void shouldNotEnrolAWitnessWithGrantsFromBeforeItsStart() throws Exception {
        final SiteLease lease = enrolled();
        silence(STANDBYS);

        reinstall(WITNESS);

        awaitEnd(lease);
        assertThat(grantors[WITNESS].state()).isEqualTo(State.UNUSED);
    }

    @Test
    @Slow
    void shouldRememberARevocationThatAllGrantorsHaveForgotten() throws Exception {
        final SiteLease lease = enrolled();
        revoke(1);
        awaitEnd(lease);
        awaitRevocation("node");
        lease.close();

        reinstall(ALL);
        operator.enrol(endpoint(WITNESS));

        assertRefused(lease("node"));
    }

    @Test
    @Slow
    void shouldLearnOfTheRevocationFromStandbysThatHaveBecomeNodes() throws Exception {
        enrolled().close();
        revoke(STANDBYS);
        silence(STANDBYS);
        LeaseGrantor.serveRevocation(servers[1], dataDir(1));

        final SiteLease lease = lease("node");

        awaitRevocation("node");
        assertRefused(lease);
    }

    @Test
    void shouldEnrolANewExchangeOnlyIfAllItsNodesAreEmpty() throws Exception {
        silence(STANDBYS);
        assertRefused(lease(new LeaseHolder(SITE_A, 1, 0, folder.resolve("node-0")), STANDBYS));
        assertRefused(lease(new LeaseHolder(SITE_A, 1, 1, folder.resolve("node-1")), STANDBYS));
        assertRefused(lease("node with data"));

        lease(new LeaseHolder(SITE_A, 1, 2, folder.resolve("node-2")), STANDBYS).await();

        lease("ledger").await();
    }

    @Test
    @Slow
    void shouldRunInALaterEpochAfterTakingOverAgain() throws Exception {
        final SiteLease first = enrolled();
        revoke(ALL);
        awaitRevocation("node");
        first.close();
        final long secondEpoch = LeaseGrantor.epochOfNode(dataDir(1));

        // The witness still has its file from the take-over, which must not stop the site that took over.
        reinstall(STANDBYS);
        final SiteLease second = lease(holder(SITE_B, secondEpoch, "second"), STANDBYS);
        second.await();
        reinstall(WITNESS);
        awaitEnrolment();
        assertThatThrownBy(() -> askWitness(SITE_A, 1)).hasMessageContaining("not enrolled");
        revoke(ALL);
        awaitRevocation("second");
        second.close();
        final long thirdEpoch = LeaseGrantor.epochOfNode(dataDir(1));

        reinstall(ALL);
        final SiteLease revokedBefore = lease("node");
        assertRefused(revokedBefore);
        lease(holder(SITE_A, thirdEpoch, "third"), STANDBYS).await();
        revokedBefore.await();
        assertThat(List.of(secondEpoch, thirdEpoch)).containsExactly(2L, 3L);
    }

    @Test
    @Slow
    void shouldNotMistakeASubsetOfTheStandbysForAMajority() throws Exception {
        silence(WITNESS);

        final SiteLease lease = lease(holder(SITE_A, 1, "node"), 1, 1);

        await().until(() -> grantors[1].state() == State.GRANTING);
        assertRefused(lease);
        assertThat(scrape(lease)).contains("exchange_lease_standbys_missing{component=\"node\"} 2.0");
    }

    @Test
    @Slow
    void shouldReportEachGrantorThatDoesNotRenew() throws Exception {
        final SiteLease lease = enrolled();

        silence(WITNESS);

        final String sample = "exchange_lease_renewed{component=\"node\",grantor=\"%s\"} %s";
        await().untilAsserted(() -> assertThat(scrape(lease))
                .contains(sample.formatted(endpoint(WITNESS), "0.0"), sample.formatted(endpoint(1), "1.0")));
    }

    @Test
    void shouldStayEnrolledWithARecordThatNamesNoSite() throws IOException {
        Files.createDirectories(dataDir(WITNESS));
        Files.writeString(file(WITNESS), "GRANTING\n");
        Files.setLastModifiedTime(file(WITNESS), FileTime.fromMillis(1_000));

        start(WITNESS);

        assertThat(grantors[WITNESS].health().lastGrantMs()).isEqualTo(1_000);
        askWitness(SITE_A, 1);
        assertThatThrownBy(() -> askWitness(SITE_B, 1)).hasMessageContaining("not enrolled");
    }

    @Test
    void shouldKeepTheOperatorsFirstEnrolmentThroughARestart() throws IOException {
        assertThatThrownBy(() -> askWitness(SITE_A, 1)).hasMessageContaining("not enrolled");

        operator.enrol(endpoint(WITNESS));
        start(WITNESS);

        assertThat(grantors[WITNESS].health().lastGrantMs()).isEqualTo(0L);
        askWitness(SITE_A, 1);
    }

    @Test
    void shouldRefuseARequestThatNamesNoSite() {
        assertThatThrownBy(() -> client.get(endpoint(1), LeaseRequest.PATH)).hasMessageContaining("site must list");
    }

    @Test
    void shouldLetTheOperatorEnrolOneRenamedSiteButNoEarlierEpoch() throws IOException {
        final List<String> renamed = List.of("b0:9006", "b1:9016", "b3:9026");
        operator.enrol(endpoint(WITNESS));
        askWitness(SITE_B, 2);
        assertThatThrownBy(() -> askWitness(renamed, 2)).hasMessageContaining("not enrolled");

        operator.enrol(endpoint(WITNESS));

        assertThatThrownBy(() -> askWitness(SITE_A, 1)).hasMessageContaining("not enrolled");
        askWitness(SITE_B, 2);
        askWitness(renamed, 2);
        assertThatThrownBy(() -> askWitness(SITE_A, 2)).hasMessageContaining("not enrolled");
    }

    @Test
    void shouldCheckTheSecretWithoutRevoking() throws IOException {
        for (final int grantor : List.of(WITNESS, 1)) {
            operator.check(endpoint(grantor));
            assertThatThrownBy(() -> new GrantorClient(client, "a guess").check(endpoint(grantor)))
                    .hasMessageContaining("the secret is missing or wrong");
            assertThat(file(grantor)).doesNotExist();
        }
    }

    @Test
    void shouldRefuseDamagedRecords() throws IOException {
        revoke(WITNESS);
        Files.writeString(file(WITNESS), "REVOKEF");
        Files.writeString(folder.resolve("node"), "");

        assertThatThrownBy(() -> start(WITNESS)).hasMessageContaining("is damaged");
        assertThatThrownBy(() -> lease("node")).hasMessageContaining("is damaged");
    }

    private SiteLease enrolled() throws Exception {
        final SiteLease lease = lease("node");
        lease.await();
        awaitEnrolment();
        return lease;
    }

    private void awaitEnrolment() {
        await().until(() -> IntStream.of(ALL).allMatch(grantor -> Files.exists(file(grantor))));
    }

    private void awaitRevocation(final String process) {
        await().until(() -> Files.exists(folder.resolve(process)));
    }

    private static void awaitEnd(final SiteLease lease) throws InterruptedException {
        final CountDownLatch ended = new CountDownLatch(1);
        lease.onEnd(ended::countDown);
        ended.await();
    }

    private static void assertRefused(final SiteLease lease) {
        await().until(lease::hasPolledAll);
        assertThat(lease.isHeld()).as("the lease is held").isFalse();
    }

    private static String scrape(final SiteLease lease) {
        try (Metrics metrics = new Metrics("node")) {
            lease.registerMetrics(metrics);
            return metrics.scrape();
        }
    }

    private SiteLease lease(final String process) throws IOException {
        return lease(holder(SITE_A, LeaseHolder.FIRST_EPOCH, process), STANDBYS);
    }

    private SiteLease lease(final LeaseHolder holder, final int... standbys) throws IOException {
        final SiteLease lease = new SiteLease(
                holder,
                endpoint(WITNESS),
                IntStream.of(standbys).mapToObj(this::endpoint).toList(),
                LENGTH);
        leases.add(lease);
        return lease;
    }

    private LeaseHolder holder(final List<String> site, final long epoch, final String process) {
        return new LeaseHolder(site, epoch, LeaseHolder.NOT_EMPTY, folder.resolve(process));
    }

    private void askWitness(final List<String> site, final long epoch) throws IOException {
        final LeaseRequest request = new LeaseRequest(LeaseHolder.siteOf(site), epoch, 0, LeaseHolder.NOT_EMPTY, "");
        client.get(endpoint(WITNESS), request.pathAndQuery());
    }

    private void revoke(final int... some) throws IOException {
        for (final int grantor : some) {
            operator.revoke(endpoint(grantor));
        }
    }

    /** Replaces each of the given grantors with a server on the same port that grants no leases. */
    private void silence(final int... some) throws IOException {
        for (final int grantor : some) {
            CloseHelper.close(servers[grantor]);
            servers[grantor] = Rebinding.whenPortIsFree(
                    () -> StatusServer.launch("127.0.0.1", firstPort + grantor, "grantor", () -> Diagnosis.UP));
        }
    }

    private void start(final int... some) throws IOException {
        silence(some);
        for (final int grantor : some) {
            grantors[grantor] = grantor == WITNESS
                    ? LeaseGrantor.ofWitness(file(grantor), System::nanoTime)
                    : LeaseGrantor.ofStandby(
                            dataDir(grantor), grantor - 1, STANDBYS.length, () -> haveCopies, System::nanoTime);
            grantors[grantor].serveAt(servers[grantor], SECRET);
        }
    }

    private void reinstall(final int... some) throws IOException {
        silence(some);
        for (final int grantor : some) {
            Files.delete(file(grantor));
        }
        start(some);
    }

    private Path dataDir(final int grantor) {
        return folder.resolve("grantor-" + grantor);
    }

    private Path file(final int grantor) {
        return dataDir(grantor).resolve("leases");
    }

    private String endpoint(final int grantor) {
        return "127.0.0.1:" + servers[grantor].port();
    }
}
