package io.unidatum.exchange.simulator.cluster;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.logbuffer.Header;
import io.aeron.security.CredentialsSupplier;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.Reference.Request;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.protocol.ProgressNotice;
import io.unidatum.exchange.protocol.SessionChallenge;
import io.unidatum.exchange.runtime.duty.DriverLoop;
import io.unidatum.exchange.runtime.time.ProcessClock;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.ClusterTimeDecoder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A simulated client with one session per key. It retries each command and checks the response against the model. */
final class Client {
    private static final Logger LOGGER = LoggerFactory.getLogger(Client.class);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(700);
    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(2);

    private final Map<PrincipalKey, Session> sessions = new LinkedHashMap<>();
    private final DriverLoop loop = DriverLoop.start("client", Thread::new);
    private final List<MemberEndpoints> members;
    private final HistoryChecker checker;
    private final Aeron aeron;
    private int unanswered;
    private long answered;

    Client(final List<MemberEndpoints> members, final Path folder, final HistoryChecker checker) {
        this.members = members;
        this.checker = checker;
        loop.launch(new MediaDriver.Context()
                .epochClock(ProcessClock.INSTANCE)
                .aeronDirectoryName(folder.toString())
                .termBufferSparseFile(true));
        aeron = loop.call(() -> {
            loop.add(this::doWork);
            return Aeron.connect(new Aeron.Context()
                    .epochClock(ProcessClock.INSTANCE)
                    .aeronDirectoryName(folder.toString())
                    .errorHandler(Client::onError)
                    .useConductorAgentInvoker(true)
                    .awaitingIdleStrategy(loop.waitInPlace())
                    .clientLock(NoOpLock.INSTANCE));
        });
    }

    void send(final Request request) {
        unanswered++;
        loop.submit(() -> sessions.computeIfAbsent(request.key(), Session::new).add(request));
    }

    int unanswered() {
        return unanswered;
    }

    long answered() {
        return answered;
    }

    private static void onError(final Throwable error) {
        LOGGER.info("client: {}", error.getMessage());
    }

    private static boolean isProgressNotice(final DirectBuffer buffer, final int offset) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        return header.templateId() == ClusterTimeDecoder.TEMPLATE_ID
                && ProgressNotice.matches(new ClusterTimeDecoder().wrapAndApplyHeader(buffer, offset, header));
    }

    private int doWork() {
        int work = aeron == null ? 0 : aeron.conductorAgentInvoker().invoke();
        for (final Session session : sessions.values()) {
            work += session.doWork(System.nanoTime());
        }
        return work;
    }

    private static final class Open {
        private final byte[] bytes;
        private long dueNs;

        Open(final byte[] bytes) {
            this.bytes = bytes;
        }
    }

    private final class Session implements CredentialsSupplier {
        private final Map<ByteBuffer, Open> open = new LinkedHashMap<>();
        private final PrincipalKey key;
        private AeronCluster.AsyncConnect connecting;
        private AeronCluster cluster;
        private long keepAliveNs;

        Session(final PrincipalKey key) {
            this.key = key;
        }

        Open add(final Request request) {
            return open.put(request.message(), new Open(checker.reference.withProof(request)));
        }

        int doWork(final long nowNs) {
            try {
                return cluster == null || cluster.isClosed() ? connect() : talk(nowNs);
            } catch (final RuntimeException ex) {
                onError(ex);
                CloseHelper.quietCloseAll(connecting, cluster);
                connecting = null;
                cluster = null;
                return 0;
            }
        }

        @Override
        public byte[] encodedCredentials() {
            return key.toBytes();
        }

        @Override
        public byte[] onChallenge(final byte[] challenge) {
            return new byte[SessionChallenge.SIGNATURE_LENGTH];
        }

        private int connect() {
            if (connecting == null) {
                connecting = AeronCluster.asyncConnect(new AeronCluster.Context()
                        .aeron(aeron)
                        .ingressChannel("aeron:udp?term-length=128k")
                        .ingressEndpoints(MemberEndpoints.ingressEndpoints(members))
                        .egressChannel("aeron:udp?endpoint=127.0.0.1:0|term-length=128k")
                        .egressListener(this::onResponse)
                        .messageTimeoutNs(TimeUnit.SECONDS.toNanos(2))
                        .idleStrategy(loop.waitInPlace())
                        .credentialsSupplier(this)
                        .errorHandler(Client::onError));
            }
            cluster = connecting.poll();
            if (cluster == null) {
                return 0;
            }
            connecting = null;
            return 1;
        }

        private int talk(final long nowNs) {
            int work = cluster.pollEgress();
            for (final Open command : open.values()) {
                if (nowNs >= command.dueNs) {
                    if (cluster.offer(new UnsafeBuffer(command.bytes), 0, command.bytes.length) < 0) {
                        break;
                    }
                    command.dueNs = nowNs + RETRY_NS;
                    work++;
                }
            }
            if (nowNs >= keepAliveNs) {
                keepAliveNs = nowNs + KEEP_ALIVE_NS;
                cluster.sendKeepAlive();
            }
            return work;
        }

        private void onResponse(
                final long sessionId,
                final long time,
                final DirectBuffer buffer,
                final int offset,
                final int length,
                final Header header) {
            if (isProgressNotice(buffer, offset)) {
                return;
            }
            final byte[] response = new byte[length];
            buffer.getBytes(offset, response);
            final ByteBuffer command = checker.reference.commandOf(response);
            if (command == null) {
                checker.report(
                        "a response unknown to the model: " + HexFormat.of().formatHex(response));
            } else if (open.remove(command) != null) {
                unanswered--;
                answered++;
            }
        }
    }
}
