package io.unidatum.exchange.cli.operator.recovery;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.fixtures.postgres.PreparedData;
import io.unidatum.exchange.fixtures.postgres.Treasury;
import io.unidatum.exchange.ledger.held.RecoveryPause;
import io.unidatum.exchange.node.membership.TakeOver;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.runtime.site.LeaseGrantor;
import io.unidatum.exchange.runtime.site.LeaseGrantor.State;
import io.unidatum.exchange.runtime.site.LeaseHolder;
import io.unidatum.exchange.runtime.site.SiteLease;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the preconditions of a promotion, and then the promotion itself. The tests share two sites and run in order.
 */
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PromoteCommandTest {
    private static final String GATEWAY_KEY = Ed25519Key.generate().publicKeyHex();
    private static final List<Integer> MEMBERS = List.of(0, 1, 2);
    private static final int MARKER_TIME_OFFSET = 2 * Long.BYTES;
    private static final int FIRST_PAYLOAD_OFFSET = 40;

    @TempDir
    static Path folder;

    private static TwoSites sites;
    private static SiteLease lease;
    private static String askWitness;

    @BeforeAll
    static void launch() throws Exception {
        sites = new TwoSites(folder);
        askWitness = "--ask-witness=" + sites.witnessAddress();
        MEMBERS.forEach(PromoteCommandTest::follow);
        lease = sites.lease(folder.resolve("revoked"));
        await("an enrolled witness", () -> sites.witness.health().grantor().leases() == State.GRANTING);
        MEMBERS.forEach(member -> sites.awaitFact(member, "leases", State.GRANTING.name()));
    }

    @AfterAll
    static void close() {
        CloseHelper.close(sites);
    }

    @Test
    @Order(1)
    @Slow
    void shouldChangeNothingInACheck() {
        assertThat(promote(0, askWitness, "--check")).contains("This site can take over");

        assertNothingRevoked();
        assertRefuses("may still be trading");
        assertRefuses(
                "is not a witness", "--ask-witness=" + sites.members.get(0).status());
    }

    @Test
    @Order(2)
    @Slow
    void shouldRefuseIfOneStandbyHasAnotherSecret() {
        sites.restart(2, options -> options.secret = "a mistyped secret");
        try {
            assertRefuses("the secret is missing or wrong", askWitness);
        } finally {
            follow(2);
        }
    }

    @Test
    @Order(3)
    @Slow
    void shouldRefuseKeysWithTheWrongRole() throws IOException {
        final Path key = folder.resolve("gateway.key");
        sites.first.gatewayKey().save(key);

        assertRefuses("not the key of an enabled operator", askWitness, "--operator-key-file=" + key);
        assertRefuses(
                "would lose that role",
                askWitness,
                "--gateway-key=" + sites.first.operatorKey().publicKeyHex());
    }

    @Test
    @Order(4)
    @Slow
    void shouldRefuseAUserWhoMayNotPromotePostgres() {
        assertRefuses("may not promote", askWitness, "--postgres-user=writer");
    }

    @Test
    @Order(5)
    @Slow
    void shouldRefuseWithoutTheReplicasStandby() {
        sites.stop(0);
        try {
            assertRefuses("follows through none of the standbys", askWitness);
        } finally {
            follow(0);
        }
    }

    @Test
    @Order(6)
    @Slow
    void shouldNotCountAStandbyThatFindsADamagedFile() throws IOException {
        final Path file;
        try (Stream<Path> files = Files.list(sites.context(1).archiveDir())) {
            file = files.filter(each -> each.toString().endsWith(".rec"))
                    .max(Path::compareTo)
                    .orElseThrow();
        }
        sites.stop(2);
        flipBit(file);
        try {
            sites.awaitFact(1, "damagedFile", file.toString());
            sites.awaitFact(1, "status", "DEGRADED");
            assertRefuses("only 1 of the 3", askWitness);
        } finally {
            flipBit(file);
            follow(1);
            follow(2);
        }
    }

    @Test
    @Order(7)
    @Slow
    void shouldRememberTheLagThroughARestart() throws IOException {
        for (final int member : MEMBERS) {
            sites.stop(member);
            try (RandomAccessFile marker = marker(member)) {
                marker.seek(MARKER_TIME_OFFSET);
                marker.writeLong(System.currentTimeMillis() - 60_000);
            }
            cutOff(member);
        }

        assertRefuses("s that the standbys lack", askWitness);
        promote(0, askWitness, "--check", "--even-if-behind");
    }

    @Test
    @Order(8)
    @Slow
    void shouldNotMistakeTheUnknownLagOfAnOlderFolderForNone() throws IOException {
        for (final int member : MEMBERS) {
            sites.stop(member);
            try (RandomAccessFile marker = marker(member)) {
                marker.setLength(Long.BYTES);
            }
            cutOff(member);
        }

        assertRefuses("no standby knows how far behind it is", askWitness);
    }

    @Test
    @Order(9)
    @Slow
    void shouldCompareLogPositionsWithALeaderThatResponds() {
        // Stop renewing the lease, so that the reported lag does not reveal the loss.
        lease.close();
        follow(1);
        MEMBERS.forEach(PromoteCommandTest::cutOff);
        final long before = commitPosition();
        sites.first.connect(sites.first.gatewayKey()).close();
        await("a longer log", () -> commitPosition() > before);

        assertRefuses("the standbys have it only up to", askWitness);
        assertRefuses("its leader responds", "--first-site-is-off");
    }

    @Test
    @Order(10)
    @Slow
    void shouldNotRelyOnLeasesThatTheFirstSiteNoLongerAsksFor() throws IOException {
        lease.close();
        MEMBERS.forEach(PromoteCommandTest::follow);
        final FileTime longAgo = FileTime.fromMillis(System.currentTimeMillis() - 3_600_000);
        Files.setLastModifiedTime(folder.resolve("witness"), longAgo);
        for (final int member : MEMBERS) {
            Files.setLastModifiedTime(sites.context(member).dataDir.resolve("leases"), longAgo);
        }

        assertRefuses("has run without a lease", askWitness);
    }

    @Test
    @Order(11)
    void shouldNotAssumeThatASiteIsOffWhileItRenewsItsLease() throws Exception {
        lease.close();
        sites.first.abort(0);
        MEMBERS.forEach(member -> sites.awaitFact(member, "following", false));

        try (SiteLease survivor = sites.lease(folder.resolve("revoked"))) {
            survivor.await();
            assertRefuses("still renewing its lease", "--first-site-is-off");
        }
    }

    @Test
    @Order(12)
    void shouldTakeOverAndKeepTheFirstSiteDownAlthoughTheWitnessWasNotAsked() throws IOException {
        // The command has to wait for the rest of the last lease.
        sites.ageLeases(SiteLease.LENGTH.minusSeconds(1));
        assertThat(promote(0, "--first-site-is-off", "--even-if-behind"))
                .contains(
                        "all open orders are cancelled",
                        "The nodes run",
                        "PostgreSQL is promoted",
                        "The gateways take orders");

        final SiteLease returning = sites.lease(folder.resolve("revoked"));
        await("the record of the revocation", () -> Files.exists(folder.resolve("revoked")));
        assertThat(returning.isHeld()).isFalse();
        assertThat(LeaseGrantor.epochOfNode(sites.context(0).dataDir)).isEqualTo(LeaseHolder.FIRST_EPOCH + 1);

        returning.close();
        sites.ageLeases(SiteLease.LENGTH.plusSeconds(1));
        assertThat(promote(0, askWitness)).contains("The gateways take orders");
        assertThat(sites.witness.health().grantor().leases()).isEqualTo(State.REVOKED);
    }

    @Test
    @Order(13)
    void shouldPausePaymentsUntilTheTreasuryReleasesThem() throws SQLException {
        try (Connection ledger =
                sites.replica.getDatabase("postgres", PreparedData.TEMPLATE).getConnection()) {
            Sql.execute(ledger, """
                    INSERT INTO withdrawals (withdrawal_id, asset_id, requested_at, account_id, amount, fee, address,
                      beneficiary, requested_sequence, request_id, actor)
                    SELECT 5, 2, changed_at - interval '1 s', 1001, 100000000, 0, 'TESTACCOUNT', 'Ann', 1,
                      gen_random_uuid(), 0 FROM payment_hold""");

            for (int attempt = 0; attempt < 2; attempt++) {
                assertThat(promote(1, askWitness)).contains("Nothing is paid until", "end-withdrawal 5");
                assertThat(RecoveryPause.TAKE_OVER.since(ledger)).isPresent();
            }

            Sql.execute(ledger, "UPDATE withdrawals SET state = 2");
            assertThat(promote(0, askWitness)).contains("Nothing is paid until");

            Treasury.releasePauses(ledger);
            assertThat(promote(0, askWitness)).doesNotContain("Nothing is paid until", "orders are cancelled");
            assertThat(RecoveryPause.isInForce(ledger)).isFalse();
        }
    }

    private static void assertRefuses(final String reason, final String... options) {
        final String[] check =
                Stream.concat(Stream.of(options), Stream.of("--check")).toArray(String[]::new);
        assertThat(promote(1, check)).contains(reason);
        assertThat(promote(1, options)).contains(reason);
        assertNothingRevoked();
    }

    private static void assertNothingRevoked() {
        assertThat(sites.witness.health().grantor().leases()).isEqualTo(State.GRANTING);
        Stream.of(sites.standbys).filter(Objects::nonNull).forEach(standby -> assertThat(
                        standby.health().grantor().leases())
                .isEqualTo(State.GRANTING));
    }

    private static String promote(final int expectedExit, final String... options) {
        final List<String> words =
                new ArrayList<>(List.of("promote", "--log-level=warn", "--gateway-key", GATEWAY_KEY));
        words.addAll(List.of(options));
        final StringWriter printed = new StringWriter();
        final int exit = OperatorCommandLine.of(SettingSource.load(sites.settings()), "promote")
                .setOut(new PrintWriter(printed))
                .setErr(new PrintWriter(printed))
                .execute(words.toArray(String[]::new));
        assertThat(exit).as("%s", printed).isEqualTo(expectedExit);
        return printed.toString();
    }

    private static long commitPosition() {
        return (Long) sites.first.node(0).health().toMap().get("commitPosition");
    }

    private static void follow(final int member) {
        sites.restart(member, options -> {});
        sites.awaitFact(member, "following", true);
    }

    private static void cutOff(final int member) {
        sites.restart(member, options -> options.firstSite = List.of(sites.unreachable));
    }

    private static RandomAccessFile marker(final int member) throws IOException {
        return new RandomAccessFile(
                sites.context(member).dataDir.resolve(TakeOver.STANDBY_FILE).toFile(), "rw");
    }

    private static void flipBit(final Path file) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(FIRST_PAYLOAD_OFFSET);
            final int value = bytes.read();
            bytes.seek(FIRST_PAYLOAD_OFFSET);
            bytes.write(value ^ 1);
        }
    }
}
