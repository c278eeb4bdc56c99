package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.model.ModelPacking.Message;
import io.unidatum.exchange.engine.model.ModelSenders.Sender;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.CommandGroupDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeEncoder;
import io.unidatum.exchange.sbe.order.GroupOutcomeEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/** Executes groups of numbered commands. */
final class ModelGroups {
    private final ModelExchange exchange;

    ModelGroups(final ModelExchange exchange) {
        this.exchange = exchange;
    }

    boolean isGroup(final ModelCommand message) {
        return message.schemaId == CommandGroupDecoder.SCHEMA_ID
                && message.templateId == CommandGroupDecoder.TEMPLATE_ID
                && message.blockLength >= CommandGroupDecoder.BLOCK_LENGTH
                && message.blockLength <= message.bytes.length - ModelCommand.BLOCK;
    }

    byte[] onGroup(final ModelCommand message) {
        final CommandGroupDecoder group = new CommandGroupDecoder()
                .wrap(message.buffer, ModelCommand.BLOCK, message.blockLength, CommandGroupDecoder.SCHEMA_VERSION);
        final Sender sender = exchange.senders.byEpoch.get(group.epoch());
        if (sender == null || sender.account != 0 || !sender.key.equals(message.principal)) {
            return response(group, RejectReason.IN_DOUBT, List.of());
        }
        final List<Message> commands = commandsOf(message, group);
        if (message.role != Role.GATEWAY || commands == null) {
            exchange.senders.byEpoch.remove(sender.epoch);
            return response(
                    group,
                    message.role == Role.GATEWAY ? RejectReason.MALFORMED : RejectReason.NOT_AUTHORISED,
                    List.of());
        }
        sender.discardBelow(group.firstNumber() - group.awaited());
        final List<Message> outcomes = new ArrayList<>();
        exchange.writer.inGroup(true);
        for (final Message command : commands) {
            outcomes.add(onCommand(sender, group.firstNumber() + outcomes.size(), command, message));
        }
        exchange.writer.inGroup(false);
        return response(group, RejectReason.NONE, outcomes);
    }

    private static List<Message> commandsOf(final ModelCommand message, final CommandGroupDecoder group) {
        final byte[] packed =
                Arrays.copyOfRange(message.bytes, ModelCommand.BLOCK + message.blockLength, message.bytes.length);
        final boolean isInRange = group.count() >= 1
                && group.count() <= 256
                && packed.length <= 16_384
                && group.firstNumber() >= 1
                && group.firstNumber() + group.count() > 0;
        return isInRange ? ModelPacking.unpack(packed, group.count()) : null;
    }

    private Message onCommand(
            final Sender gateway, final long number, final Message message, final ModelCommand group) {
        final ModelCommand command = exchange.begin(group.clusterSessionId, group.principal, message.bytes());
        final boolean mayBeNumbered = !CommandProof.isNeeded(command.templateId, command.account);
        final boolean isOfClient = mayBeNumbered && message.isMarked();
        command.isNumbered = isOfClient || mayBeNumbered && command.requestIdHigh == 0 && command.requestIdLow == 0;
        if (command.isNumbered && !isOfClient) {
            command.requestIdHigh = gateway.epoch;
            command.requestIdLow = number;
        }
        return once(gateway, number, command, () -> {
            if (!command.isReadable()) {
                return exchange.reject(command, RejectReason.MALFORMED);
            }
            return isOfClient ? onClientCommand(command) : exchange.process(command);
        });
    }

    private byte[] onClientCommand(final ModelCommand command) {
        final Sender client = exchange.senders.byEpoch.get(command.requestIdHigh);
        if (client == null
                || !client.key.equals(PrincipalKey.NONE)
                || client.account != command.account
                || client.actor != command.actor) {
            return exchange.reject(command, RejectReason.IN_DOUBT);
        }
        return once(client, command.requestIdLow, command, () -> exchange.process(command))
                .bytes();
    }

    /** Executes a new number, and otherwise repeats its response. The result is marked if there is none. */
    private Message once(
            final Sender sender, final long number, final ModelCommand command, final Supplier<byte[]> execution) {
        sender.lastUsed = exchange.state.time;
        if (number > sender.highest()) {
            final byte[] response = execution.get();
            sender.remember(number, response);
            return new Message(response, false);
        }
        if (!sender.responses.containsKey(number)) {
            final RejectReason reason = number < sender.oldest ? RejectReason.IN_DOUBT : RejectReason.PASSED_OVER;
            return new Message(exchange.reject(command, reason), true);
        }
        final byte[] response = sender.responses.get(number).clone();
        new CommandOutcomeEncoder()
                .wrap(new UnsafeBuffer(response), ModelCommand.BLOCK)
                .requestIdHigh(command.requestIdHigh)
                .requestIdLow(command.requestIdLow)
                .account(command.account)
                .commandTemplateId(command.templateId)
                .replayed(BooleanType.TRUE);
        return new Message(response, false);
    }

    private byte[] response(final CommandGroupDecoder group, final RejectReason refusal, final List<Message> outcomes) {
        final ByteArrayOutputStream shortened = new ByteArrayOutputStream();
        for (int i = 0; i < outcomes.size(); i++) {
            shortened.writeBytes(ModelOutcomes.shorten(outcomes.get(i), group.epoch(), group.firstNumber() + i));
        }
        final int start = ModelCommand.BLOCK + GroupOutcomeEncoder.BLOCK_LENGTH;
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[start + shortened.size()]);
        new GroupOutcomeEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .epoch(group.epoch())
                .firstNumber(group.firstNumber())
                .count(outcomes.size())
                .refusal(refusal)
                .time(exchange.state.time);
        buffer.putBytes(start, shortened.toByteArray());
        return buffer.byteArray();
    }
}
