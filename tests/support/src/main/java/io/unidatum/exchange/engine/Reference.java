package io.unidatum.exchange.engine;

import io.unidatum.exchange.engine.RandomStep.Kind;
import io.unidatum.exchange.engine.model.ModelEvent;
import io.unidatum.exchange.engine.model.ModelExchange;
import io.unidatum.exchange.engine.model.ModelMessage;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.CommandGroupDecoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The expected output of a cluster for its log: the reference model's events and responses, and the journal frames of a
 * state machine that agrees with the model and is never restarted. Also generates commands that suit the model's state.
 */
public final class Reference {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int PROOFS_VERSION = 4;
    private static final int MAX_DAYS_OPEN = 40;

    /** The step kinds that are not generated, because they occur naturally in a cluster. */
    private static final Set<Kind> NO_COMMANDS = EnumSet.of(Kind.TIMER, Kind.SESSION_CLOSED, Kind.REPEAT);

    private final EngineUnderTest engine = new EngineUnderTest();
    private final ModelExchange model = new ModelExchange();
    private final StepWriter writer = new StepWriter(model, 0);
    private final Map<ByteBuffer, ByteBuffer> commandsByResponse = new HashMap<>();
    private final Map<UUID, Long> entriesByRequest = new HashMap<>();
    private final Map<Integer, Boolean> hasOrigin = new HashMap<>();
    private long entries;

    /** A message, and the key that sends it. */
    public record Request(PrincipalKey key, ByteBuffer message) {}

    /** The commands that open an exchange with assets, instruments and accounts. */
    public static List<Request> opening(final long validUntil) {
        final List<StepWriter.Input> inputs = new ModelledExchange().log;
        for (final StepWriter.Input input : inputs) {
            new CommandHeaderEncoder()
                    .wrap(new UnsafeBuffer(input.message()), BODY)
                    .validUntil(validUntil);
        }
        return inputs.stream()
                .map(input -> new Request(input.key(), ByteBuffer.wrap(input.message())))
                .toList();
    }

    /** A random command of a gateway, an adapter or an operator. */
    public Request draw(final Random random, final long now) {
        final RandomStep step = Steps.random(random, 1).get(0);
        final PrincipalKey key = new StepAdministration(writer).keyOf(step);
        if (NO_COMMANDS.contains(step.kind()) || key == EngineFixture.NODE) {
            return draw(random, now);
        }
        writer.now(Math.max(now, engine.machine.time()));
        final byte[] message = writer.message(step);
        if (step.kind() == Kind.GTD && random.nextBoolean()) {
            new NewOrderEncoder()
                    .wrap(new UnsafeBuffer(message), MessageHeaderEncoder.ENCODED_LENGTH)
                    .expireTime(writer.now() + random.nextLong(TimeUnit.DAYS.toNanos(MAX_DAYS_OPEN)));
        }
        return new Request(key, ByteBuffer.wrap(message));
    }

    /** Returns the bytes to send, with an all-zero signature appended if the command currently needs one. */
    public byte[] withProof(final Request request) {
        final byte[] message = request.message().array();
        return needsProof(message) ? Arrays.copyOf(message, message.length + CommandProof.LENGTH) : message;
    }

    public void onCommand(final long time, final long sessionId, final PrincipalKey key, final byte[] sent) {
        final int length = BODY
                + new MessageHeaderDecoder().wrap(new UnsafeBuffer(sent), 0).blockLength();
        final boolean needsProof = needsProof(sent);
        if (needsProof && sent.length == length) {
            // The model has no signatures. A command that lacks a required one only advances the clock.
            onTimer(time);
            return;
        }
        final byte[] message = needsProof ? Arrays.copyOf(sent, length) : sent;
        final byte[] expected = model.onCommand(time, sessionId, key, message);
        final byte[] response = engine.apply(new StepWriter.Input(time, key, sessionId, message, false));
        if (!Arrays.equals(expected, response)) {
            throw new AssertionError("the model answers " + CommandText.of(message) + " with "
                    + CommandText.of(expected) + ", the state machine with " + CommandText.of(response)
                    + "\nthe model's events: " + model.takeEvents()
                    + "\nthe state machine's events: " + engine.tape.take());
        }
        commandsByResponse.put(ByteBuffer.wrap(expected), ByteBuffer.wrap(message));
        compareEvents();
    }

    public void onTimer(final long time) {
        model.onTimer(time);
        engine.machine.onTimer(time);
        compareEvents();
    }

    public void onSessionClosed(final long time, final long sessionId) {
        model.onSessionClosed(time, sessionId);
        engine.machine.onSessionClosed(time, sessionId);
        compareEvents();
    }

    public void onNewTerm(final long time) {
        model.onNewTerm(time);
        engine.machine.onNewTerm(time);
        compareEvents();
    }

    /** Returns the command for which the model produced this response, or null. */
    public ByteBuffer commandOf(final byte[] response) {
        return commandsByResponse.get(ByteBuffer.wrap(response));
    }

    /** Compares the whole state, which takes too long to do after each command. */
    public void compareStates() {
        final List<ModelMessage> state = engine.snapshot().stream()
                .map(ModelMessage::new)
                .filter(ModelMessage::isModelled)
                .map(ModelMessage::withoutJournal)
                .toList();
        requireSame("states", model.snapshot(), state);
        Invariants.check(engine.machine.state(), "");
    }

    public long nextDeadline() {
        return model.nextDeadline();
    }

    /** The position at which the journal ends. */
    public long journalEnd() {
        return engine.machine.journalPosition();
    }

    /** Visits each journal frame in order, with its end position. */
    public void forEachFrame(final FrameVisitor visitor) {
        long position = 0;
        for (final Tape.Frame frame : engine.tape.frames) {
            position = JournalPositions.after(position, frame.bytes().length);
            visitor.onFrame(frame.bytes(), position);
        }
    }

    /** Receives journal frames. */
    public interface FrameVisitor {
        void onFrame(byte[] frame, long endPosition);
    }

    private boolean needsProof(final byte[] message) {
        final int templateId =
                new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0).templateId();
        return engine.machine.encodingVersion() >= PROOFS_VERSION
                && templateId != CommandGroupDecoder.TEMPLATE_ID
                && CommandProof.isNeeded(new UnsafeBuffer(message), 0);
    }

    private void compareEvents() {
        entries++;
        final List<ModelEvent> events = engine.tape.take();
        requireSame("events", model.takeEvents(), events);
        for (final ModelEvent event : events) {
            final UnsafeBuffer bytes = new UnsafeBuffer(event.bytes());
            final UUID origin = new UUID(bytes.getLong(BODY), bytes.getLong(BODY + Long.BYTES));
            if (hasOrigin.computeIfAbsent(
                            event.templateId(), id -> event.toString().contains(":by "))
                    && origin.getMostSignificantBits() != 0
                    && entriesByRequest.computeIfAbsent(origin, id -> entries) != entries) {
                throw new AssertionError("a request took effect twice: " + event);
            }
        }
    }

    private static void requireSame(final String what, final List<?> model, final List<?> engine) {
        if (!model.equals(engine)) {
            throw new AssertionError(what + " differ" + ModelledExchange.difference(model, engine));
        }
    }
}
