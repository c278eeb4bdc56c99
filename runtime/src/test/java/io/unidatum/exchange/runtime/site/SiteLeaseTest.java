package io.unidatum.exchange.runtime.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.StatusServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class SiteLeaseTest {
    private static final String SECRET = "the promotion secret";
    private static final Duration LENGTH = Duration.ofSeconds(2);
    private static final int WITNESS = 0;

    private final JsonClient client = new JsonClient(Duration.ofSeconds(10));
    private final List<StatusServer> servers = new ArrayList<>();

    @TempDir
    Path folder;

    @BeforeEach
    void launch() throws IOException {
        for (int i = 0; i < 4; i++) {
            servers.add(StatusServer.launch("127.0.0.1", 0, "grantor", Map::of));
            grantor(i).serveAt(servers.get(i), SECRET);
        }
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(servers);
    }

    @Test
    void shouldBeHeldByTheWitnessAlone() throws Exception {
        revoke(1, 2, 3);

        try (SiteLease lease = lease(Duration.ofSeconds(30))) {
            lease.await();
        }

        assertThat(grantor(WITNESS).state()).isEqualTo(LeaseGrantor.State.GRANTING);
        assertThat(grantor(WITNESS).lastGrantMs()).isPositive();
        assertThat(grantor(1).lastGrantMs()).isZero();
    }

    @Test
    void shouldBeHeldByAMajorityOfTheStandbysAndEndWithIt() throws Exception {
        revoke(WITNESS, 1);
        final CountDownLatch ended = new CountDownLatch(1);

        try (SiteLease lease = lease(LENGTH)) {
            lease.await();
            lease.onEnd(ended::countDown);
            revoke(2);

            assertThat(ended.await(30, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(grantor(3).state()).isEqualTo(LeaseGrantor.State.GRANTING);
    }

    @Test
    void shouldStayRevokedAfterARestart() throws IOException {
        assertThat(grantor(WITNESS).state()).isEqualTo(LeaseGrantor.State.UNUSED);
        assertThatThrownBy(() -> LeaseGrantor.revokeAt(client, endpoint(WITNESS), "a guess"))
                .hasMessageContaining("the secret is missing or wrong");
        assertThat(grantor(WITNESS).state()).isEqualTo(LeaseGrantor.State.UNUSED);

        revoke(WITNESS);

        assertThat(grantor(WITNESS).state()).isEqualTo(LeaseGrantor.State.REVOKED);
        assertThatThrownBy(() -> client.get(endpoint(WITNESS), LeaseGrantor.GRANT))
                .hasMessageContaining("the other site has taken over");
    }

    private SiteLease lease(final Duration length) {
        return new SiteLease(endpoint(WITNESS), List.of(endpoint(1), endpoint(2), endpoint(3)), length);
    }

    private void revoke(final int... grantors) throws IOException {
        for (final int grantor : grantors) {
            LeaseGrantor.revokeAt(client, endpoint(grantor), SECRET);
        }
    }

    /** As a process that starts on its file. */
    private LeaseGrantor grantor(final int number) throws IOException {
        return new LeaseGrantor(folder.resolve("leases-" + number));
    }

    private String endpoint(final int grantor) {
        return "127.0.0.1:" + servers.get(grantor).port();
    }
}
