package io.unidatum.exchange.ledger.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.CommandResult;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class ClusterCommandsTest {
    private static final long RETRY_MS = 100;

    @Test
    void shouldSendACommandLaterThatFoundTheQueueFull() {
        final Queue<Runnable> queue = new ArrayDeque<>();
        final Executor withRoomForOne = task -> {
            if (!queue.isEmpty()) {
                throw new RejectedExecutionException();
            }
            queue.add(task);
        };
        final ClusterCommands commands =
                new ClusterCommands(new Accepting(), withRoomForOne, RETRY_MS, 1_000, () -> {}, () -> {});

        assertThat(send(commands, "first", 0)).isEqualTo(1);
        assertThat(send(commands, "second", 0)).isZero();
        assertThat(commands.problem()).contains("too many commands");

        queue.remove().run();
        assertThat(send(commands, "second", RETRY_MS - 1)).isZero();
        assertThat(send(commands, "second", RETRY_MS)).isEqualTo(1);
        queue.remove().run();

        assertThat(commands.collect((about, result) -> {})).isEqualTo(2);
        assertThat(commands.problem()).isNull();
    }

    private static int send(final ClusterCommands commands, final String about, final long nowMs) {
        return commands.send(about, encoder -> {}, new RequestId(1, about.length()), nowMs);
    }

    private static final class Accepting implements CommandGateway {
        @Override
        public CommandResult execute(final AdapterCommand command, final RequestId id, final long timeoutNs) {
            return null;
        }

        @Override
        public long clusterTimeNs() {
            return 0;
        }

        @Override
        public boolean isConnected() {
            return true;
        }
    }
}
