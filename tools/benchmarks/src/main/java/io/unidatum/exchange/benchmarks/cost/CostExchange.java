package io.unidatum.exchange.benchmarks.cost;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A state machine that discards its journal and checks no signatures, with a simulated clock. Not thread safe. */
final class CostExchange {
    static final long SECOND = 1_000_000_000L;

    private static final long STEP_NS = 50_000;

    final ExchangeStateMachine machine =
            new ExchangeStateMachine((buffer, offset, length, sequence, count, hash, position) -> {});

    private final Commands commands = new Commands();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private long now = EngineFixture.START;
    private long lastId;

    /** An encoded command and the key that sends it. */
    record Request(PrincipalKey key, DirectBuffer message) {
        int templateId() {
            return new MessageHeaderDecoder().wrap(message, 0).templateId();
        }
    }

    /** Encodes a command with a new request id. */
    Request request(final PrincipalKey key, final long account, final Function<Commands, byte[]> command) {
        commands.requestId++;
        commands.account = account;
        commands.connectionId = 0;
        commands.validUntil = now + 10 * SECOND;
        return new Request(key, new UnsafeBuffer(command.apply(commands)));
    }

    void execute(final Request request) {
        now += STEP_NS;
        machine.onCommand(
                now, request.key(), request.message(), 0, request.message().capacity());
    }

    /** Executes a gateway's command that must be accepted, and returns the id in its outcome. */
    long trade(final long account, final Function<Commands, byte[]> command) {
        return accept(request(EngineFixture.GATEWAY, account, command));
    }

    /** Executes an operator's command that must be accepted. */
    void operate(final long account, final Function<Commands, byte[]> command) {
        accept(request(EngineFixture.OPERATOR, account, command));
    }

    /** The reject reason of the last command, or of the first in a batch. NONE for the result of a test or query. */
    RejectReason reason() {
        return header.wrap(machine.response(), 0).templateId() == CommandOutcomeDecoder.TEMPLATE_ID
                ? Response.decode(machine.response()).reason()
                : RejectReason.NONE;
    }

    /** Advances the clock. Whatever becomes due runs as part of the next command. */
    void pass(final long nanos) {
        now += nanos;
    }

    long now() {
        return now;
    }

    /** Returns 1, 2, 3 and so on. */
    long nextId() {
        return ++lastId;
    }

    private long accept(final Request request) {
        execute(request);
        if (reason() != RejectReason.NONE) {
            throw new IllegalStateException("command " + request.templateId() + " of the set-up got " + reason());
        }
        return Response.decode(machine.response()).orderId();
    }
}
