package io.unidatum.exchange.node;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.AdminRequestType;
import io.aeron.cluster.codecs.AdminResponseCode;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.exceptions.TimeoutException;
import io.aeron.logbuffer.Header;
import io.aeron.security.CredentialsSupplier;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.protocol.SessionChallenge;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A minimal cluster client for tests. It sends one command at a time and retries with the same request id, reconnecting
 * if necessary, until it gets a response. Not thread safe.
 */
public final class TestSession implements AutoCloseable {
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(40);
    private static final long CONNECT_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long RECONNECT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long RESEND_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final ResponseListener listener = new ResponseListener();
    private final List<MemberEndpoints> members;
    private final String aeronDirectoryName;
    private final Ed25519Key key;
    private final UnaryOperator<byte[]> signatureFilter;
    private AeronCluster cluster;
    private boolean isProofRequired;

    TestSession(
            final List<MemberEndpoints> members,
            final String aeronDirectoryName,
            final Ed25519Key key,
            final UnaryOperator<byte[]> signatureFilter) {
        this.members = members;
        this.aeronDirectoryName = aeronDirectoryName;
        this.key = key;
        this.signatureFilter = signatureFilter;
    }

    /**
     * Connects. Like every real client, it tries again if an election interrupts the attempt.
     *
     * @throws RuntimeException if the cluster rejects the key, or no attempt succeeds within 40 s.
     */
    public void connect() {
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        while (true) {
            try {
                connectOnce(CONNECT_NS);
                return;
            } catch (final ClusterException | TimeoutException ex) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw ex;
                }
                LockSupport.parkNanos(RECONNECT_PAUSE_NS);
            }
        }
    }

    public void connectOnce(final long timeoutNs) {
        close();
        cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(aeronDirectoryName)
                .ingressChannel("aeron:udp?term-length=128k")
                .ingressEndpoints(MemberEndpoints.ingressEndpoints(members))
                .egressChannel("aeron:udp?endpoint=127.0.0.1:0|term-length=128k")
                .egressListener(listener)
                .messageTimeoutNs(timeoutNs)
                .credentialsSupplier(new Credentials())
                .errorHandler(error -> {}));
    }

    /**
     * Sends a command and waits for its response.
     *
     * @throws IllegalStateException if there is no response within 40 s.
     */
    public TestOutcome send(final TestCommands.Command command) {
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        listener.await(command);
        while (System.nanoTime() - deadlineNs < 0) {
            try {
                if (cluster == null || cluster.isClosed()) {
                    connectOnce(CONNECT_NS);
                }
                if (attempt(command)) {
                    if (isProofRequired || listener.outcome.reason() != RejectReason.NOT_PROVEN) {
                        return listener.outcome;
                    }
                    isProofRequired = true;
                    listener.await(command);
                }
            } catch (final RuntimeException ex) {
                // There is no leader yet, or the session was closed. The next attempt reconnects.
                close();
                LockSupport.parkNanos(RECONNECT_PAUSE_NS);
            }
        }
        throw new IllegalStateException("timed out waiting for a response");
    }

    /** Offers a command without blocking, signed if the cluster has required that, and returns whether it was sent. */
    public boolean offer(final TestCommands.Command command) {
        final boolean isProven = isProofRequired && CommandProof.isNeeded(command.buffer(), 0);
        return offerAsItIs(isProven ? command.provenBy(key) : command);
    }

    /** Offers a command unchanged and without blocking, and returns whether it was sent. */
    public boolean offerAsItIs(final TestCommands.Command command) {
        return cluster.offer(command.buffer(), 0, command.buffer().capacity()) > 0;
    }

    /** Sends a command with another session's id. That session receives the response. */
    public void offerInSessionOf(final TestSession other, final TestCommands.Command command) {
        final int length = command.buffer().capacity();
        final UnsafeBuffer message = new UnsafeBuffer(new byte[AeronCluster.SESSION_HEADER_LENGTH + length]);
        new SessionMessageHeaderEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .leadershipTermId(other.cluster.leadershipTermId())
                .clusterSessionId(other.cluster.clusterSessionId());
        message.putBytes(AeronCluster.SESSION_HEADER_LENGTH, command.buffer(), 0, length);
        other.listener.await(command);
        while (cluster.ingressPublication().offer(message) < 0) {
            LockSupport.parkNanos(PARK_NS);
        }
    }

    /** Waits for the response to the last command offered with this session's id. */
    public TestOutcome awaitOutcome() {
        ExchangeTestCluster.await("an answer", () -> {
            poll();
            return listener.outcome != null;
        });
        return listener.outcome;
    }

    /** Polls egress once and returns the number of outcomes received since this session began. */
    public long poll() {
        cluster.pollEgress();
        cluster.sendKeepAlive();
        return listener.received;
    }

    /** Requests a snapshot and returns the consensus module's response code. */
    public AdminResponseCode requestSnapshot() {
        listener.adminResponse = null;
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        while (!cluster.sendAdminRequestToTakeASnapshot(System.nanoTime())) {
            poll();
            LockSupport.parkNanos(PARK_NS);
        }
        while (listener.adminResponse == null) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException("no response to the snapshot request");
            }
            poll();
            LockSupport.parkNanos(PARK_NS);
        }
        return listener.adminResponse;
    }

    /** The id of the member that this session considers the leader. */
    public int leaderMemberId() {
        return cluster.leaderMemberId();
    }

    /** The term of the last leader that has announced itself to this session. */
    public long leadershipTermId() {
        return cluster.leadershipTermId();
    }

    @Override
    public void close() {
        CloseHelper.quietClose(cluster);
        cluster = null;
    }

    private boolean attempt(final TestCommands.Command command) {
        final long resendNs = System.nanoTime() + RESEND_NS;
        final long term = cluster.leadershipTermId();
        boolean isSent = false;
        while (System.nanoTime() - resendNs < 0 && !cluster.isClosed() && cluster.leadershipTermId() == term) {
            isSent = isSent || offer(command);
            poll();
            if (listener.outcome != null) {
                return true;
            }
            LockSupport.parkNanos(PARK_NS);
        }
        return false;
    }

    private final class Credentials implements CredentialsSupplier {
        @Override
        public byte[] encodedCredentials() {
            return key.publicKey();
        }

        @Override
        public byte[] onChallenge(final byte[] encodedChallenge) {
            return signatureFilter.apply(key.sign(SessionChallenge.signedBytes(encodedChallenge)));
        }
    }

    private static final class ResponseListener implements EgressListener {
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final CommandOutcomeDecoder decoder = new CommandOutcomeDecoder();
        private TestCommands.Command awaited;
        private TestOutcome outcome;
        private AdminResponseCode adminResponse;
        private long received;

        private void await(final TestCommands.Command command) {
            awaited = command;
            outcome = null;
        }

        @Override
        public void onMessage(
                final long clusterSessionId,
                final long timestamp,
                final DirectBuffer buffer,
                final int offset,
                final int length,
                final Header frameHeader) {
            header.wrap(buffer, offset);
            if (header.templateId() != CommandOutcomeDecoder.TEMPLATE_ID) {
                return;
            }
            received++;
            decoder.wrapAndApplyHeader(buffer, offset, header);
            if (awaited != null
                    && decoder.requestIdHigh() == awaited.requestIdHigh()
                    && decoder.requestIdLow() == awaited.requestIdLow()) {
                outcome = TestOutcome.of(decoder);
            }
        }

        @Override
        public void onAdminResponse(
                final long clusterSessionId,
                final long correlationId,
                final AdminRequestType requestType,
                final AdminResponseCode responseCode,
                final String message,
                final DirectBuffer payload,
                final int payloadOffset,
                final int payloadLength) {
            adminResponse = responseCode;
        }
    }
}
