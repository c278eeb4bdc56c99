package io.unidatum.exchange.drills.fault;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.security.CredentialsSupplier;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.protocol.SessionChallenge;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.time.Duration;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Opens cluster sessions with an unregistered key, as any program with access to the ingress ports can. Neither this
 * class nor its sessions are thread safe.
 */
final class ClusterSessions implements AutoCloseable {
    private static final long TIMEOUT_NS = Duration.ofSeconds(20).toNanos();

    private final RunningExchange exchange;
    private final CredentialsSupplier credentials = new UnregisteredCredentials(Ed25519Key.generate());
    private final MediaDriver driver;
    private final Aeron aeron;

    ClusterSessions(final RunningExchange exchange) {
        this.exchange = exchange;
        driver = MediaDriver.launchEmbedded(new MediaDriver.Context()
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new SleepingMillisIdleStrategy(1))
                .termBufferSparseFile(true)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true));
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .errorHandler(ClusterSessions::ignore));
    }

    /** Opens another session over the shared Aeron client. It must be closed before this object is. */
    AeronCluster open() {
        return AeronCluster.connect(new AeronCluster.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .ingressChannel("aeron:udp?term-length=64k")
                .ingressEndpoints(MemberEndpoints.ingressEndpoints(exchange.members()))
                .isIngressExclusive(false)
                .egressChannel("aeron:udp?endpoint=" + exchange.host() + ":0")
                .messageTimeoutNs(TIMEOUT_NS)
                .credentialsSupplier(credentials)
                .egressListener((session, time, buffer, offset, length, header) -> {})
                .errorHandler(ClusterSessions::ignore));
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(aeron, driver);
    }

    /** Ignores client errors; a lost session shows in the cluster's session count. */
    private static void ignore(final Throwable error) {}

    /** Authenticates with a valid key that has no role. */
    private record UnregisteredCredentials(Ed25519Key key) implements CredentialsSupplier {
        @Override
        public byte[] encodedCredentials() {
            return key.publicKey();
        }

        @Override
        public byte[] onChallenge(final byte[] encodedChallenge) {
            return key.sign(SessionChallenge.signedBytes(encodedChallenge));
        }
    }
}
