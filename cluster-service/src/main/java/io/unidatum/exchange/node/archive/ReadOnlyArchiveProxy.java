package io.unidatum.exchange.node.archive;

import io.aeron.Aeron;
import io.aeron.ControlledFragmentAssembler;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.ArchiveIdRequestDecoder;
import io.aeron.archive.codecs.AuthConnectRequestDecoder;
import io.aeron.archive.codecs.BoundedReplayRequestDecoder;
import io.aeron.archive.codecs.CloseSessionRequestDecoder;
import io.aeron.archive.codecs.ConnectRequestDecoder;
import io.aeron.archive.codecs.FindLastMatchingRecordingRequestDecoder;
import io.aeron.archive.codecs.KeepAliveRequestDecoder;
import io.aeron.archive.codecs.ListRecordingRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsForUriRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsRequestDecoder;
import io.aeron.archive.codecs.MaxRecordedPositionRequestDecoder;
import io.aeron.archive.codecs.MessageHeaderDecoder;
import io.aeron.archive.codecs.RecordingPositionRequestDecoder;
import io.aeron.archive.codecs.ReplayRequestDecoder;
import io.aeron.archive.codecs.StartPositionRequestDecoder;
import io.aeron.archive.codecs.StopPositionRequestDecoder;
import io.aeron.archive.codecs.StopReplayRequestDecoder;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.unidatum.exchange.runtime.time.ProcessClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives remote clients read-only access to a node's archive. It forwards list and replay requests from journal readers,
 * replicating members and backups, and drops requests that would start, stop or delete a recording.
 *
 * <p>The archive cannot enforce this itself. It identifies a client by the session id in the request, which is easy to
 * guess, so a remote client could impersonate the node. The archive therefore listens only within this process. For the
 * same reason, requests to close a session are dropped; a session ends when its request stream closes.
 *
 * <p>Confined to the thread that runs the agent.
 */
public final class ReadOnlyArchiveProxy implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(ReadOnlyArchiveProxy.class);
    private static final Set<Integer> READING = Set.of(
            ConnectRequestDecoder.TEMPLATE_ID,
            AuthConnectRequestDecoder.TEMPLATE_ID,
            KeepAliveRequestDecoder.TEMPLATE_ID,
            ArchiveIdRequestDecoder.TEMPLATE_ID,
            ListRecordingRequestDecoder.TEMPLATE_ID,
            ListRecordingsRequestDecoder.TEMPLATE_ID,
            ListRecordingsForUriRequestDecoder.TEMPLATE_ID,
            FindLastMatchingRecordingRequestDecoder.TEMPLATE_ID,
            StartPositionRequestDecoder.TEMPLATE_ID,
            StopPositionRequestDecoder.TEMPLATE_ID,
            RecordingPositionRequestDecoder.TEMPLATE_ID,
            MaxRecordedPositionRequestDecoder.TEMPLATE_ID,
            ReplayRequestDecoder.TEMPLATE_ID,
            BoundedReplayRequestDecoder.TEMPLATE_ID,
            StopReplayRequestDecoder.TEMPLATE_ID);

    private static final String NETWORK = "aeron:udp";
    private static final String TO_ARCHIVE = "aeron:ipc?term-length=64k";
    private static final int FRAGMENT_LIMIT = 10;
    private static final int MAX_CLIENTS = 200;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ConnectRequestDecoder connect = new ConnectRequestDecoder();
    private final AuthConnectRequestDecoder authConnect = new AuthConnectRequestDecoder();
    private final ReplayRequestDecoder replay = new ReplayRequestDecoder();
    private final BoundedReplayRequestDecoder boundedReplay = new BoundedReplayRequestDecoder();
    private final List<RemoteClient> clients = new ArrayList<>();
    private final Aeron aeron;
    private final Subscription subscription;

    /**
     * Opens the proxy.
     *
     * @param aeron a client of the node's media driver. The proxy invokes its conductor and closes it.
     */
    public ReadOnlyArchiveProxy(final Aeron aeron, final String channel) {
        this.aeron = aeron;
        subscription = aeron.addSubscription(channel, AeronArchive.Configuration.controlStreamId());
    }

    /**
     * Runs the proxy on a dedicated polling thread.
     *
     * @return a handle that stops the proxy.
     */
    public static AutoCloseable launch(
            final String aeronDirectoryName, final String channel, final ErrorHandler errorHandler) {
        final ReadOnlyArchiveProxy proxy = new ReadOnlyArchiveProxy(
                Aeron.connect(new Aeron.Context()
                        .epochClock(ProcessClock.INSTANCE)
                        .aeronDirectoryName(aeronDirectoryName)
                        .clientName("archive-door")
                        .errorHandler(errorHandler)
                        .subscriberErrorHandler(errorHandler)
                        .useConductorAgentInvoker(true)),
                channel);
        final AgentRunner runner = new AgentRunner(new SleepingMillisIdleStrategy(1), errorHandler, null, proxy);
        AgentRunner.startOnThread(runner);
        return runner;
    }

    @Override
    public int doWork() {
        if (aeron.isClosed()) {
            return 0;
        }
        int work = aeron.conductorAgentInvoker().invoke();
        for (int i = clients.size() - 1; i >= 0; i--) {
            final RemoteClient client = clients.get(i);
            if (client.image.isClosed()) {
                clients.remove(i);
                CloseHelper.quietClose(client.toArchive);
            } else {
                work += client.poll();
            }
        }
        if (subscription.imageCount() > clients.size()) {
            subscription.forEachImage(this::admit);
            work++;
        }
        return work;
    }

    @Override
    public String roleName() {
        return "archive-door";
    }

    @Override
    public void onClose() {
        CloseHelper.quietClose(aeron);
    }

    private void admit(final Image image) {
        for (final RemoteClient client : clients) {
            if (client.image == image) {
                return;
            }
        }
        if (clients.size() == MAX_CLIENTS) {
            image.reject("the archive has " + MAX_CLIENTS + " clients");
            return;
        }
        // Each client gets its own publication, because the archive closes a session when its stream closes.
        clients.add(new RemoteClient(
                image, aeron.addExclusivePublication(TO_ARCHIVE, AeronArchive.Configuration.localControlStreamId())));
    }

    private boolean isReading(final DirectBuffer buffer, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return false;
        }
        header.wrap(buffer, offset);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID || !READING.contains(header.templateId())) {
            return false;
        }
        try {
            return targetsNetwork(buffer, offset);
        } catch (final IndexOutOfBoundsException ex) {
            return false;
        }
    }

    /** Whether the response or replay channel is UDP, which keeps the data out of this node's IPC streams. */
    private boolean targetsNetwork(final DirectBuffer buffer, final int offset) {
        return switch (header.templateId()) {
            case ConnectRequestDecoder.TEMPLATE_ID ->
                connect.wrapAndApplyHeader(buffer, offset, header)
                        .responseChannel()
                        .startsWith(NETWORK);
            case AuthConnectRequestDecoder.TEMPLATE_ID ->
                authConnect
                        .wrapAndApplyHeader(buffer, offset, header)
                        .responseChannel()
                        .startsWith(NETWORK);
            case ReplayRequestDecoder.TEMPLATE_ID ->
                replay.wrapAndApplyHeader(buffer, offset, header)
                        .replayChannel()
                        .startsWith(NETWORK);
            case BoundedReplayRequestDecoder.TEMPLATE_ID ->
                boundedReplay
                        .wrapAndApplyHeader(buffer, offset, header)
                        .replayChannel()
                        .startsWith(NETWORK);
            default -> true;
        };
    }

    /** A remote client's request stream and the publication that forwards it to the archive. */
    private final class RemoteClient implements ControlledFragmentHandler {
        private final ControlledFragmentAssembler assembler = new ControlledFragmentAssembler(this);
        private final Image image;
        private final ExclusivePublication toArchive;
        private boolean wasRefused;

        private RemoteClient(final Image image, final ExclusivePublication toArchive) {
            this.image = image;
            this.toArchive = toArchive;
        }

        private int poll() {
            return image.controlledPoll(assembler, FRAGMENT_LIMIT);
        }

        @Override
        public Action onFragment(
                final DirectBuffer buffer, final int offset, final int length, final Header frameHeader) {
            if (!isReading(buffer, offset, length)) {
                refuse();
                return Action.CONTINUE;
            }
            final long result = toArchive.offer(buffer, offset, length);
            return result == Publication.BACK_PRESSURED
                            || result == Publication.ADMIN_ACTION
                            || result == Publication.NOT_CONNECTED
                    ? Action.ABORT
                    : Action.CONTINUE;
        }

        private void refuse() {
            if (!wasRefused && header.templateId() != CloseSessionRequestDecoder.TEMPLATE_ID) {
                wasRefused = true;
                LOGGER.warn(
                        "archive request refused: from={} template={}; others may list and replay recordings only",
                        image.sourceIdentity(),
                        header.templateId());
            }
        }
    }
}
