package io.unidatum.exchange.engine;

import io.unidatum.exchange.engine.model.ModelEvent;
import io.unidatum.exchange.engine.model.ModelExchange;
import io.unidatum.exchange.engine.model.ModelMessage;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.GroupSizeEncodingDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.OrderTestedDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;

/** Feeds the same commands to the state machine and the reference model, and compares their output byte for byte. */
public final class ModelledExchange {
    public final EngineUnderTest engine = new EngineUnderTest();
    public final ModelExchange model = new ModelExchange();
    /** All inputs so far. */
    public final List<StepWriter.Input> log = new ArrayList<>();
    /** The engine's response to each input. */
    public final List<byte[]> responses = new ArrayList<>();

    /** Coverage counters, by name. */
    public final Map<String, Long> seen = new TreeMap<>();

    private final JournalInvariants journalInvariants = new JournalInvariants();
    private final StopLossInvariant stopLosses = new StopLossInvariant(what -> seen.merge(what, 1L, Long::sum));
    private final StepWriter writer;
    private final int setUp;

    public ModelledExchange() {
        this(JournalFramer.LAST_ENCODING_VERSION);
    }

    /** Sets up an exchange with the features of the given encoding version. */
    public ModelledExchange(final int encodingVersion) {
        final EngineFixture sample = EngineFixture.opened();
        for (long account = StepWriter.FIRST_ACCOUNT; account < StepWriter.FIRST_ACCOUNT + 5; account++) {
            sample.fund(account, "300", "25000");
            sample.deposit(account, EngineFixture.BTC, "0.5");
            final long key = account;
            EngineFixture.accept(sample.operate(account, c -> c.setApiKey(key, 1, true)));
        }
        if (encodingVersion > 1) {
            EngineFixture.accept(sample.operate(c -> c.setEncodingVersion(encodingVersion)));
            journalInvariants.state.countPositions();
        }
        if (encodingVersion > 2) {
            for (final int asset : new int[] {EngineFixture.DEC, EngineFixture.USD}) {
                EngineFixture.accept(sample.operate(c -> c.setWithdrawalRules(asset, 10_000_000L, 1, 0, true, "")));
            }
            EngineFixture.accept(sample.operate(c -> c.setPrincipal(EngineFixture.NODE, Role.NODE, true)));
        }
        if (encodingVersion >= EncodingVersions.FIRMS) {
            foundFirm(sample);
        }
        for (final EngineFixture.Logged entry : sample.log) {
            apply(new StepWriter.Input(entry.time(), entry.key(), 0, entry.message(), false));
        }
        setUp = log.size();
        writer = new StepWriter(model, sample.now);
    }

    /** Gives the first account a funded sub-account, and adds a rebate tier with a low volume threshold. */
    private static void foundFirm(final EngineFixture sample) {
        final long sub = sample.trade(StepWriter.FIRST_ACCOUNT, c -> c.setSubAccount(0, "desk"))
                .orderId();
        sample.deposit(sub, EngineFixture.DEC, "300");
        sample.deposit(sub, EngineFixture.USD, "25000");
        sample.deposit(sub, EngineFixture.BTC, "0.5");
        EngineFixture.accept(sample.operate(sub, c -> c.setApiKey(sub, 1, true)));
        EngineFixture.accept(sample.operate(c -> c.setFeeTier(1, -1_700, 1_500)));
        EngineFixture.accept(sample.operate(c -> c.setVolumeTier(1, EngineFixture.USD, 2_000_000_000L)));
    }

    /** Switches an encoding version on. */
    public void switchOn(final int encodingVersion) {
        journalInvariants.state.countPositions();
        operate(commands -> commands.setEncodingVersion(encodingVersion));
    }

    /** Sets both the threshold of purges and the size of their slices. */
    public void sliceSize(final int orders) {
        engine.machine.state().purges.threshold = orders;
        engine.machine.state().purges.sliceSize = orders;
        model.sliceSize(orders);
    }

    /** Fires the timer without letting time pass. */
    public void fireTimer() {
        apply(new StepWriter.Input(writer.now(), null, 0, null, false));
    }

    /** Sends an operator's command. */
    public void operate(final Function<Commands, byte[]> command) {
        final Commands commands = new Commands();
        commands.requestId = (1L << 40) + log.size();
        commands.validUntil = writer.now() + EngineFixture.SECOND;
        final byte[] message = command.apply(commands);
        apply(new StepWriter.Input(writer.now(), EngineFixture.OPERATOR, 0, message, false));
    }

    /** Applies one step to the engine and the model, and compares the results. */
    public void step(final RandomStep step) {
        apply(writer.toInput(step));
    }

    /** The command that a step would send now. */
    public byte[] message(final RandomStep step) {
        return writer.message(step);
    }

    /** Sends a raw message with the key that the step would use, and returns the common response. */
    public byte[] send(final RandomStep step, final byte[] message) {
        apply(writer.toInput(step, message));
        return responses.get(responses.size() - 1);
    }

    /** Applies an input to the engine and the model, and compares the results. */
    public void apply(final StepWriter.Input input) {
        log.add(input);
        final byte[] expected = applyToModel(input);
        final byte[] actual;
        try {
            // Start a snapshot but write none of it yet, so that every change made by this input has to go through the
            // snapshot's write barrier.
            final SlicedSnapshot snapshot = new SlicedSnapshot(engine.machine);
            final RejectReason verdict = test(input);
            actual = engine.apply(input);
            responses.add(actual);
            snapshot.finish();
            if (verdict != null && !isSizedByAmount(input.message())) {
                requirePredicted(verdict, actual);
            }
        } catch (final RuntimeException | AssertionError e) {
            throw new AssertionError(describe("the engine threw " + e), e);
        }
        final List<ModelEvent> expectedEvents = model.takeEvents();
        final List<ModelEvent> events = engine.tape.take();
        if (!events.equals(expectedEvents)) {
            throw new AssertionError(describe("events differ" + difference(expectedEvents, events)));
        }
        if (!Arrays.equals(expected, actual)) {
            throw new AssertionError(describe(
                    "answers differ\n  model:  " + CommandText.of(expected) + "\n  engine: " + CommandText.of(actual)));
        }
        final byte[] outcomes = CommandText.unpacked(actual);
        compareStates(events, outcomes);
        events.forEach(event -> seen.merge(event.kind(), 1L, Long::sum));
        CommandText.outcomes(outcomes).forEach(outcome -> seen.merge(outcome, 1L, Long::sum));
    }

    /**
     * Sends an order command as a TestOrder and returns the predicted reject reason, or null if the input cannot be
     * tested. The model does not see the TestOrder, so any side effect shows up as a difference.
     */
    private RejectReason test(final StepWriter.Input input) {
        if (input.message() == null || !CommandRules.mayBeTested(templateOf(input.message()))) {
            return null;
        }
        final byte[] response = engine.apply(new StepWriter.Input(
                input.time(), input.key(), input.sessionId(), TraderCommands.testOf(input.message()), false));
        return templateOf(response) == OrderTestedDecoder.TEMPLATE_ID
                ? RejectReason.NONE
                : Response.decode(new UnsafeBuffer(response)).reason();
    }

    /**
     * Checks that TestOrder predicted the actual result. It is not expected to predict reused request ids, rate
     * limiting, overload, or the rejection of ReplaceOrder before encoding version 9.
     */
    private void requirePredicted(final RejectReason verdict, final byte[] response) {

        final Response actual = Response.decode(new UnsafeBuffer(response));
        final boolean isExempt = actual.replayed()
                || actual.reason() == RejectReason.REQUEST_ID_REUSED
                || actual.reason() == RejectReason.RATE_LIMITED
                || actual.reason() == RejectReason.OVERLOADED
                || actual.commandTemplateId() == ReplaceOrderDecoder.TEMPLATE_ID
                        && !engine.machine.state().hasAtomicReplace();
        if (!isExempt && actual.reason() != verdict) {
            throw new AssertionError("the order tested as " + verdict + ", but was " + actual.reason());
        }
    }

    /**
     * Whether the order is sized by quote amount. Its quantity depends on hidden liquidity, which TestOrder ignores.
     */
    private static boolean isSizedByAmount(final byte[] message) {
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
        final int order = header.templateId() == NewOrderDecoder.TEMPLATE_ID
                ? 0
                : header.blockLength() + GroupSizeEncodingDecoder.ENCODED_LENGTH - CommandHeaderDecoder.ENCODED_LENGTH;
        return buffer.getLong(MessageHeaderDecoder.ENCODED_LENGTH + order + NewOrderDecoder.quoteAmountEncodingOffset())
                != 0;
    }

    private static int templateOf(final byte[] message) {
        return new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0).templateId();
    }

    private byte[] applyToModel(final StepWriter.Input input) {
        if (input.message() != null) {
            return model.onCommand(input.time(), input.sessionId(), input.key(), input.message());
        }
        if (input.sessionCloses()) {
            model.onSessionClosed(input.time(), input.sessionId());
        } else {
            model.onTimer(input.time());
        }
        return new byte[0];
    }

    private void compareStates(final List<ModelEvent> events, final byte[] actual) {
        final List<ModelMessage> expected = model.snapshot();
        final List<ModelMessage> state = engine.snapshot().stream()
                .map(ModelMessage::new)
                .filter(ModelMessage::isModelled)
                .map(ModelMessage::withoutJournal)
                .toList();
        if (!state.equals(expected)) {
            throw new AssertionError(describe("states differ" + difference(expected, state)));
        }
        if (engine.machine.rememberedRequestCount() != model.rememberedRequests()) {
            throw new AssertionError(describe("remembered requests: model " + model.rememberedRequests() + ", engine "
                    + engine.machine.rememberedRequestCount()));
        }
        if (engine.machine.nextDeadline() != model.nextDeadline()) {
            throw new AssertionError(describe(
                    "next deadline: model " + model.nextDeadline() + ", engine " + engine.machine.nextDeadline()));
        }
        try {
            journalInvariants.onEvents(events);
            journalInvariants.state.check(state);
            Invariants.check(engine.machine.state(), "");
            stopLosses.check(events, actual, engine.machine);
        } catch (final AssertionError e) {
            throw new AssertionError(describe("an invariant is broken: " + e.getMessage()), e);
        }
    }

    static String difference(final List<?> expected, final List<?> actual) {
        int same = 0;
        while (same < expected.size()
                && same < actual.size()
                && expected.get(same).equals(actual.get(same))) {
            same++;
        }
        final StringBuilder result = new StringBuilder(" from number " + (same + 1) + " on");
        for (int i = same; i < Math.min(same + 3, Math.max(expected.size(), actual.size())); i++) {
            result.append("\n  model:  ").append(i < expected.size() ? expected.get(i) : "nothing");
            result.append("\n  engine: ").append(i < actual.size() ? actual.get(i) : "nothing");
        }
        return result.toString();
    }

    /** Formats a failure together with the history that led to it. */
    String describe(final String problem) {
        final StringBuilder text = new StringBuilder("step " + (log.size() - setUp) + ": " + problem + "\nHistory:");
        for (int i = setUp; i < log.size(); i++) {
            text.append("\n  ").append(i - setUp + 1).append(". ").append(log.get(i));
            if (i < responses.size()) {
                text.append("\n       -> ").append(CommandText.of(responses.get(i)));
            }
        }
        return text.toString();
    }
}
