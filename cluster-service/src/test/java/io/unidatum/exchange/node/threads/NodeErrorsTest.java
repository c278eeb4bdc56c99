package io.unidatum.exchange.node.threads;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.client.ClusterException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Test;

/** Tests how a node detects the termination of its components. */
class NodeErrorsTest {
    private final List<Throwable> fatal = Collections.synchronizedList(new ArrayList<>());
    private final NodeErrors errors = new NodeErrors(fatal::add);

    /** On a full disk, writing an error to a mapped file faults and kills the agent's thread. */
    @Test
    void shouldEndTheNodeWhenAComponentsErrorHandlerFails() throws InterruptedException {
        final Error fault = new InternalError("a fault occurred in an unsafe memory access operation");

        run(errors, fault);

        assertThat(fatal).containsExactly(fault);
    }

    @Test
    void shouldEndTheNodeWhenItsServiceAndItsConsensusModuleCountDifferently() {
        final ClusterException error =
                new ClusterException("ack out of sequence: expected [ackId=4]", ClusterException.Category.FATAL);

        errors.of("consensus-module").onError(new ClusterException("failed to join"));
        errors.of("consensus-module").onError(error);

        assertThat(fatal).containsExactly(error);
    }

    @Test
    void shouldIgnoreFatalErrorsWhileTheNodeCloses() throws InterruptedException {
        errors.onEnding();

        run(errors, new InternalError("the driver has gone"));

        assertThat(fatal).isEmpty();
    }

    private static void run(final NodeErrors errors, final Error fault) throws InterruptedException {
        final AgentRunner runner = new AgentRunner(
                new SleepingMillisIdleStrategy(),
                error -> {
                    throw fault;
                },
                null,
                new FailingAgent());
        final Thread thread = AgentRunner.startOnThread(runner, errors.threads("archive"));
        thread.join();
    }

    private static final class FailingAgent implements Agent {
        @Override
        public int doWork() {
            throw new IllegalStateException("No space left on device");
        }

        @Override
        public String roleName() {
            return "archive-conductor";
        }
    }
}
