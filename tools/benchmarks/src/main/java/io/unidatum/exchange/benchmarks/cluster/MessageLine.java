package io.unidatum.exchange.benchmarks.cluster;

import io.unidatum.exchange.benchmarks.Load;
import io.unidatum.exchange.client.CommandFailure;
import io.unidatum.exchange.client.CommandListener;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Sends single commands or batches through the cluster client. Responses arrive on the client's thread. */
final class MessageLine extends Load.Line implements CommandListener {
    private final Commands commands;
    private final CommandListener[] listeners;

    private MessageLine(final Commands commands, final int batch) {
        super(batch);
        this.commands = commands;
        listeners = new CommandListener[batch];
        Arrays.fill(listeners, this);
    }

    /** Creates lines for {@code count} messages in flight, each with {@code batch} commands. */
    static List<MessageLine> of(final Commands commands, final int count, final int batch) {
        return Stream.generate(() -> new MessageLine(commands, batch))
                .limit(count)
                .toList();
    }

    @Override
    protected boolean send() {
        return listeners.length == 1 ? commands.send(this) : commands.sendBatch(listeners);
    }

    @Override
    public CommandIdentity identity() {
        return commands.traffic().identity();
    }

    @Override
    public void onOutcome(final CommandOutcomeDecoder outcome) {
        answered(outcome.rejectReason() == RejectReason.NONE);
    }

    @Override
    public void onFailure(final CommandFailure failure) {
        failed();
    }
}
