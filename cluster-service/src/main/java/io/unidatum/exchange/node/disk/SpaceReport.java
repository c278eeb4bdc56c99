package io.unidatum.exchange.node.disk;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.logbuffer.Header;
import io.aeron.security.CredentialsSupplier;
import io.unidatum.exchange.node.membership.LocalMember;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.protocol.SessionChallenge;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.SpaceState;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.ReportJournalSpaceDecoder;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reports to the cluster that a node's disk space has become scarce or ample, using a short-lived session. A lost
 * report is harmless: {@link Housekeeping} resends it until the replicated state matches.
 */
final class SpaceReport implements EgressListener, CredentialsSupplier {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long VALID_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + ReportJournalSpaceDecoder.BLOCK_LENGTH;

    private final SecureRandom random = new SecureRandom();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandOutcomeDecoder decoder = new CommandOutcomeDecoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LENGTH + CommandProof.LENGTH]);
    private final CommandEncoder commands = new CommandEncoder(buffer, 0);
    private final List<MemberEndpoints> members;
    private final int memberId;
    private final Ed25519Key key;
    private long requestIdHigh;
    private long requestIdLow;
    private RejectReason response;

    SpaceReport(final LocalMember self, final Ed25519Key key) {
        members = self.members();
        memberId = self.memberId();
        this.key = key;
    }

    /**
     * Sends a report and waits for the response.
     *
     * @param clusterTime the current cluster time in ns.
     * @return the reject reason, NONE if the report was accepted, or null if there was no response.
     * @throws RuntimeException if there is no leader to connect to.
     */
    RejectReason send(final Aeron aeron, final boolean isScarce, final long freeBytes, final long clusterTime) {
        requestIdHigh = random.nextLong();
        requestIdLow = random.nextLong();
        response = null;
        commands.requestId(requestIdHigh, requestIdLow)
                .validUntil(clusterTime + VALID_NS)
                .reportJournalSpace()
                .memberId((short) memberId)
                .state(isScarce ? SpaceState.SCARCE : SpaceState.AMPLE)
                .freeBytes(freeBytes);
        final String host = members.get(memberId).host();
        try (AeronCluster cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .clientName("space-report")
                .ingressChannel("aeron:udp?term-length=128k")
                .ingressEndpoints(MemberEndpoints.ingressEndpoints(members))
                .egressChannel("aeron:udp?endpoint=" + host + ":0|term-length=128k")
                .egressListener(this)
                .messageTimeoutNs(TIMEOUT_NS)
                .credentialsSupplier(this)
                .errorHandler(error -> {}))) {
            final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
            int length = LENGTH;
            boolean isSent = false;
            while (response == null && System.nanoTime() - deadlineNs < 0 && !cluster.isClosed()) {
                if (!isSent) {
                    final long result = cluster.offer(buffer, 0, length);
                    isSent = result > 0;
                    if (result == Publication.CLOSED || result == Publication.MAX_POSITION_EXCEEDED) {
                        break;
                    }
                }
                cluster.pollEgress();
                if (response == RejectReason.NOT_PROVEN && length == LENGTH) {
                    // A signature is required from encoding version 4 on, and is not accepted before that.
                    length = CommandProof.append(buffer, 0, length, key::sign);
                    isSent = false;
                    response = null;
                }
                LockSupport.parkNanos(PARK_NS);
            }
        }
        return response;
    }

    @Override
    public byte[] encodedCredentials() {
        return key.publicKey();
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge) {
        return key.sign(SessionChallenge.signedBytes(encodedChallenge));
    }

    @Override
    public void onMessage(
            final long clusterSessionId,
            final long timestamp,
            final DirectBuffer message,
            final int offset,
            final int length,
            final Header frameHeader) {
        header.wrap(message, offset);
        if (header.templateId() == CommandOutcomeDecoder.TEMPLATE_ID) {
            decoder.wrapAndApplyHeader(message, offset, header);
            if (decoder.requestIdHigh() == requestIdHigh && decoder.requestIdLow() == requestIdLow) {
                response = decoder.rejectReason();
            }
        }
    }
}
