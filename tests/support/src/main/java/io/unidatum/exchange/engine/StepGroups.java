package io.unidatum.exchange.engine;

import io.unidatum.exchange.engine.model.ModelExchange.OpenSender;
import io.unidatum.exchange.protocol.CommandGroupWriter;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.OpenSenderEncoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends a gateway's commands in groups, with numbers that are usually next, but sometimes repeat or skip. */
final class StepGroups {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final RandomStep.Kind[] COMPANIONS = {RandomStep.Kind.LIMIT, RandomStep.Kind.CANCEL, RandomStep.Kind.IOC, RandomStep.Kind.AMEND};

    private final CommandGroupWriter group = new CommandGroupWriter();
    private final StepWriter writer;

    StepGroups(final StepWriter writer) {
        this.writer = writer;
    }

    /** Returns a group that begins with a step's command, or the command that opens the gateway's sender. */
    byte[] around(final RandomStep step, final byte[] message) {
        final OpenSender gateway = writer.model.newestSender(0, 0);
        if (gateway == null || step.b() % 97 == 96) {
            return openSender(step, 0, 0);
        }
        final List<byte[]> commands = new ArrayList<>(List.of(message));
        for (int i = 0; i < step.b() % 8 - 4; i++) {
            commands.add(writer.message(step.with(COMPANIONS[(step.c() + i) % COMPANIONS.length], i + 1)));
        }
        final long first = nextNumber(gateway, step.a());
        group.begin(gateway.epoch() - (step.c() % 89 == 88 ? 1 : 0), first, Math.max(1, first - step.c() % 70));
        for (int i = 0; i < commands.size(); i++) {
            add(step, commands.get(i), CommandIdentity.values()[(step.c() / 3 + i) % 3]);
        }
        final byte[] bytes = new byte[group.length()];
        group.buffer().getBytes(0, bytes);
        return bytes;
    }

    private void add(final RandomStep step, final byte[] command, final CommandIdentity identity) {
        final UnsafeBuffer buffer = new UnsafeBuffer(command);
        if (identity != CommandIdentity.CLIENT_NUMBER) {
            group.add(buffer, 0, command.length, identity);
            return;
        }
        final CommandHeaderDecoder header = new CommandHeaderDecoder().wrap(buffer, BLOCK);
        final OpenSender client = writer.model.newestSender(header.account(), header.actor());
        if (client == null) {
            final byte[] open = openSender(step, header.account(), header.actor());
            group.add(new UnsafeBuffer(open), 0, open.length, CommandIdentity.GATEWAY_NUMBER);
            group.add(buffer, 0, command.length, CommandIdentity.GATEWAY_NUMBER);
            return;
        }
        new CommandHeaderEncoder()
                .wrap(buffer, BLOCK)
                .requestIdHigh(client.epoch())
                .requestIdLow(nextNumber(client, step.b()))
                .actor(header.actor() + (step.a() % 47 == 46 ? 1 : 0));
        group.add(buffer, 0, command.length, identity);
    }

    private static long nextNumber(final OpenSender sender, final int choice) {
        final int distance =
                switch (choice % 23) {
                    case 19 -> 3;
                    case 20 -> -1;
                    case 21 -> choice % 2 == 0 ? 70 : -70;
                    case 22 -> -3;
                    default -> 1;
                };
        return Math.max(1, sender.highestNumber() + distance);
    }

    private byte[] openSender(final RandomStep step, final long account, final long actor) {
        final OpenSenderEncoder encoder =
                new OpenSenderEncoder().wrapAndApplyHeader(writer.buffer, 0, writer.messageHeader);
        writer.header(encoder.header(), step, account);
        encoder.header().actor(actor);
        encoder.window(step.a() % 4 == 3 ? 8_000 + 20 * step.b() : step.b() % 100);
        return writer.message(encoder);
    }
}
