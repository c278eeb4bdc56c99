package io.unidatum.exchange.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.StepWriter.Input;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandGroupWriter;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Executes one random history on two state machines. One gets each command singly, and the other gets the gateway's
 * commands in groups. Both journals hold the same events in different frames, so a reader must produce the same output
 * from either. Not thread safe.
 */
public final class GroupedHistory {
    /** Enough for the cancellation to span frames. */
    private static final int LADDER_LEVELS = 700;

    private static final int MAX_BURST = 40;
    private static final PrincipalKey GATEWAY = EngineFixture.GATEWAY;

    private final CommandGroupWriter group = new CommandGroupWriter();
    private final ExchangeStateMachine machine;
    private final RandomHistory history;
    private final Random random;
    private long groupTimeNs;
    private long epoch;
    private long nextNumber = 1;
    private boolean isGroupOpen;

    /** Opens both exchanges, whose frames go to the given journals. */
    public GroupedHistory(final long seed, final JournalSink single, final JournalSink grouped) {
        random = new Random(seed);
        machine = new ExchangeStateMachine(grouped);
        history = new RandomHistory(seed, EncodingVersions.LAST, single, this::onInput);
        sendGroup();
    }

    /** Runs a large command that begins in the frame of earlier ones. Call this before {@link #run}. */
    public GroupedHistory withLargeCommand() {
        history.ladder(LADDER_LEVELS);
        return this;
    }

    /** Runs bursts of random commands. */
    public void run(final int bursts) {
        for (int i = 0; i < bursts; i++) {
            history.burst(1 + random.nextInt(MAX_BURST));
        }
        sendGroup();
        assertThat(machine.lastSequence()).isEqualTo(history.machine().lastSequence());
        assertThat(machine.journalPosition()).isLessThan(history.machine().journalPosition());
    }

    private void onInput(final Input input) {
        // A group cannot contain a batch.
        final boolean mayBeGrouped =
                GATEWAY.equals(input.key()) && RandomHistory.templateOf(input.message()) != BatchDecoder.TEMPLATE_ID;
        if (!mayBeGrouped || input.time() != groupTimeNs) {
            sendGroup();
        }
        if (!mayBeGrouped) {
            RandomHistory.apply(input, machine);
            return;
        }
        // The commands keep their request ids, so that the events' origins are the same in both journals.
        final DirectBuffer command = new UnsafeBuffer(input.message());
        while (!isGroupOpen || !group.add(command, 0, command.capacity(), CommandIdentity.REQUEST_ID)) {
            sendGroup();
            beginGroup(input.time());
        }
    }

    private void beginGroup(final long timeNs) {
        if (epoch == 0) {
            epoch = openSender(timeNs);
        }
        group.begin(epoch, nextNumber, nextNumber);
        groupTimeNs = timeNs;
        isGroupOpen = true;
    }

    private long openSender(final long timeNs) {
        final CommandEncoder command = new CommandEncoder().requestId(1, 1).validUntil(timeNs);
        command.openSender().window(CommandRules.MAX_GROUP_COMMANDS);
        machine.onCommand(timeNs, GATEWAY, command.buffer(), 0, command.length());
        final CommandOutcomeDecoder outcome =
                new CommandOutcomeDecoder().wrapAndApplyHeader(machine.response(), 0, new MessageHeaderDecoder());
        assertThat(outcome.rejectReason()).isEqualTo(RejectReason.NONE);
        return outcome.orderId();
    }

    private void sendGroup() {
        if (isGroupOpen) {
            isGroupOpen = false;
            nextNumber += group.count();
            machine.onCommand(groupTimeNs, RandomHistory.SESSION, GATEWAY, group.buffer(), 0, group.length());
        }
    }
}
