package io.unidatum.exchange.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.JournalReaderContext;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.simulator.cluster.Gateway;
import io.unidatum.exchange.simulator.cluster.Trial;
import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the simulator's random search with a real client, whose commands must take effect in the order sent, each at
 * most once, and a real reader, which must neither lose nor repeat a frame when it switches between live frames and
 * replays. After a failure, the log of all processes is kept in the temporary folder.
 */
@Slow
class SimulatedOrderingTest {
    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("search.runs", 2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepTheOrderOfCommandsAndFramesUnderRandomFaults(
            final long seed, @TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path folder) throws Exception {
        assertThat(Trial.searchWith(NumberingGateway.class, seed, folder.resolve("nodes.log")))
                .doesNotContainKey("violation")
                .containsKeys("ordered_accepted", "ordered_no_effect")
                .containsKeys("frames_while_live", "frames_while_replaying", "switches_to_replay");
    }

    /** The client as a gateway configures it. The simulation ends its threads. */
    public static final class NumberingGateway implements Gateway {
        private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(8);

        private ClusterClient client;

        @Override
        public void start(final List<MemberEndpoints> members, final Path folder, final JournalListener journal) {
            final ClientDriverContext driver = new ClientDriverContext();
            driver.aeronDirectoryName = folder.toString();
            final ClusterClientContext ctx = new ClusterClientContext();
            ctx.members = members;
            ctx.driver = ClientDriver.launch(driver);
            ctx.key = Ed25519Key.generate();
            ctx.numbersCommands = true;
            client = ClusterClient.launch(ctx);

            final JournalReaderContext reading = new JournalAccess(members, driver.aeronDirectoryName, "127.0.0.1")
                    .readerContext(JournalPoint.START, new FrameEnds(journal));
            reading.feeds = 2;
            reading.live = true;
            AgentRunner.startOnThread(new AgentRunner(
                    ctx.driver.idle(),
                    error -> journal.onStatus(false, error.toString()),
                    null,
                    new ObservedReader(new JournalReader(reading), journal)));
        }

        @Override
        public void submit(
                final DirectBuffer command,
                final int length,
                final CommandIdentity identity,
                final Consumer<Fate> listener) {
            if (!client.submit(command, 0, length, TIMEOUT_NS, new FateListener(identity, listener))) {
                listener.accept(Fate.NO_EFFECT);
            }
        }
    }

    private record ObservedReader(JournalReader reader, Gateway.JournalListener listener) implements Agent {
        @Override
        public int doWork() {
            final int work = reader.doWork();
            final JournalReaderStatus status = reader.status();
            listener.onStatus(status.live(), status.fault() == null ? null : status.problem());
            return work;
        }

        @Override
        public String roleName() {
            return reader.roleName();
        }
    }

    private record FrameEnds(Gateway.JournalListener listener) implements JournalHandler {
        @Override
        public void onEvent(
                final long sequence,
                final long time,
                final int templateId,
                final DirectBuffer buffer,
                final int offset,
                final int blockLength,
                final int version) {}

        @Override
        public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
            listener.onFrame(position);
        }
    }

    private record FateListener(CommandIdentity identity, Consumer<Gateway.Fate> listener) implements CommandListener {
        @Override
        public void onOutcome(final CommandOutcomeDecoder outcome) {
            listener.accept(
                    outcome.rejectReason() == RejectReason.NONE ? Gateway.Fate.ACCEPTED : Gateway.Fate.NO_EFFECT);
        }

        @Override
        public void onFailure(final CommandFailure failure) {
            listener.accept(failure == CommandFailure.IN_DOUBT ? Gateway.Fate.IN_DOUBT : Gateway.Fate.NO_EFFECT);
        }
    }
}
