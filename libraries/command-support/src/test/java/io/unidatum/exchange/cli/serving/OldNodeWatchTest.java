package io.unidatum.exchange.cli.serving;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the watch against servers that stand in for three nodes. Each is silent until it is given a health. */
class OldNodeWatchTest {
    private static final int NODES = 3;

    private final AtomicReferenceArray<String> healths = new AtomicReferenceArray<>(NODES);
    private final List<HttpServer> servers = new ArrayList<>();
    private final List<MemberEndpoints> members = new ArrayList<>();
    private OldNodeWatch watch;

    @BeforeEach
    void startNodes() throws IOException {
        for (int id = 0; id < NODES; id++) {
            members.add(startNode(id));
        }
        watch = new OldNodeWatch(members);
    }

    @AfterEach
    void stopNodes() {
        servers.forEach(server -> server.stop(0));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 8, 10, 11, 12})
    void shouldNotStartBesideOneNodeThatIsTooOld(final int knownVersion) {
        knows(0, 14);
        knows(2, knownVersion);

        assertThat(watch.reasonNotToStart().orElseThrow())
                .contains(members.get(2).status(), "Stop every process", "upgrade to 0.6.0 first");
    }

    @Test
    void shouldStartBesideThePreviousReleaseOnlyAtAVersionThatIsServed() {
        knows(0, 13);
        knows(1, 14);
        knows(2, 14);
        assertThat(watch.reasonNotToStart().orElseThrow())
                .contains(members.get(0).status(), "encoding version 3");

        healths.set(0, "{\"encodingVersion\":13,\"knownEncodingVersion\":13}");

        assertThat(watch.reasonNotToStart()).isEmpty();
        assertThat(watch.isSettled()).isTrue();
    }

    @Test
    void shouldConcludeNothingFromSilenceOrFromAStandby() {
        healths.set(0, "{\"role\":\"STANDBY\"}");

        assertThat(watch.reasonNotToStart()).isEmpty();
        assertThat(watch.reasonToStop()).isEmpty();
        assertThat(watch.isSettled()).isFalse();
    }

    @Test
    void shouldGiveWayOnlyToAMajorityOfOldNodesThatStartsLater() {
        knows(0, 14);
        assertThat(watch.reasonNotToStart()).isEmpty();

        knows(1, 8);
        assertThat(watch.reasonToStop()).isEmpty();

        knows(2, 8);
        assertThat(watch.reasonToStop().orElseThrow()).contains("too old");
    }

    private void knows(final int id, final int version) {
        healths.set(id, "{\"status\":\"DEGRADED\",\"encodingVersion\":3,\"knownEncodingVersion\":" + version + "}");
    }

    private MemberEndpoints startNode(final int id) throws IOException {
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/health", call -> {
            final String health = healths.get(id);
            if (health != null) {
                call.sendResponseHeaders(503, 0);
                call.getResponseBody().write(health.getBytes(StandardCharsets.UTF_8));
            }
            call.close();
        });
        server.start();
        servers.add(server);
        final int statusOffset = new MemberEndpoints(id, "127.0.0.1", 0).statusPort();
        return new MemberEndpoints(id, "127.0.0.1", server.getAddress().getPort() - statusOffset);
    }
}
