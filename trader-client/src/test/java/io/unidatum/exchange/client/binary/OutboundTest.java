package io.unidatum.exchange.client.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.binary.InFlightCommands.Verdict;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeEncoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.NumberedDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Tests what a numbering client writes. "a 7/1" stands for the command named a, as number 1 of epoch 7. */
class OutboundTest {
    private static final int WINDOW = 4;

    private final BinaryClientContext ctx =
            new BinaryClientContext().numberCommands(true).windowSize(WINDOW);
    private final List<String> written = new ArrayList<>();
    private final InFlightCommands flights = new InFlightCommands();
    private Outbound outbound = new Outbound(flights, new Numbering(ctx), this::onFrame, () -> 1);
    private InFlightCommand.Key request;
    private long nowNs = 1;

    @Test
    void shouldUseRequestIdsByDefault() {
        outbound = new Outbound(flights, new Numbering(new BinaryClientContext()), this::onFrame, () -> 1);
        submit(order('a'));
        logOn();
        submit(cancel('b'));
        logOn();

        assertWritten("a", "b", "a", "b");
    }

    @Test
    void shouldNumberInSubmissionOrderAndResendTheSameNumbers() {
        submit(order('a'));
        logOn();
        submit(cancel('b'));
        assertWritten("open");

        grant(7);
        outbound.submit(List.of(order('c'), order('d')), nowNs);
        assertWritten("a 7/1", "b 7/2", "batch 7/3");

        outbound.onDisconnected();
        submit(cancel('e'));
        logOn();
        assertWritten("a 7/1", "b 7/2", "c 7/3", "d 7/4", "e 7/5");
    }

    @Test
    void shouldTreatEvenATransientOutcomeOfAResentNumberAsFinal() {
        open(7);
        final InFlightCommand order = submit(order('a'));
        logOn();

        assertThat(answer(order, RejectReason.RATE_LIMITED)).isEqualTo(Verdict.FINAL);
    }

    @Test
    void shouldSkipTheNumberOfACommandWhoseOnlyCopyWasRefused() {
        open(7);
        assertThat(refuse(submit(cancel('a')), RejectCode.RATE_LIMITED)).isEqualTo(Verdict.FINAL);
        submit(cancel('b'));
        pass(TimeUnit.SECONDS.toNanos(1));

        assertWritten("a 7/1", "b 7/2");
    }

    @Test
    void shouldNotLetOneRetryOvertakeAnEarlierOne() {
        open(7);
        final InFlightCommand first = submit(order('a'));
        final InFlightCommand second = submit(order('b'));
        logOn();
        refuse(first, RejectCode.OVERLOADED);
        pass(TimeUnit.MILLISECONDS.toNanos(50));
        refuse(first, RejectCode.OVERLOADED);
        refuse(second, RejectCode.OVERLOADED);
        written.clear();

        pass(TimeUnit.MILLISECONDS.toNanos(50));

        assertWritten("a 7/1", "b 7/2");
    }

    @Test
    void shouldRetryARefusedCancelAheadOfTheNextCommandAndNeverRenumberIt() {
        open(7);
        final InFlightCommand order = submit(order('a'));
        final InFlightCommand cancel = submit(cancel('b'));
        logOn();
        refuse(order, RejectCode.RATE_LIMITED);
        refuse(cancel, RejectCode.RATE_LIMITED);
        written.clear();

        submit(order('c'));

        assertThat(answer(cancel, RejectReason.PASSED_OVER)).isEqualTo(Verdict.FINAL);
        assertWritten("b 7/2", "c 7/3");
    }

    @Test
    void shouldHoldBackOrdersButNoCancelForACommandThatAwaitsItsRetry() {
        open(7);
        final InFlightCommand refused = submit(order('a'));
        logOn();
        refuse(refused, RejectCode.OVERLOADED);
        for (int i = 1; i < WINDOW; i++) {
            assertThat(outbound.isTooFarAhead(List.of(order('b')))).isFalse();
            answer(submit(order('b')), RejectReason.NONE);
        }

        assertThat(outbound.isTooFarAhead(List.of(order('c')))).isTrue();
        assertThat(outbound.isTooFarAhead(List.of(cancel('c')))).isFalse();
        assertThat(outbound.isTooFarAhead(List.of(quote(1)))).isTrue();
        assertThat(outbound.isTooFarAhead(List.of(quote(0)))).isFalse();
    }

    @Test
    void shouldKeepItsEpochWhenANumberHasMerelyLeftTheWindow() {
        open(7);
        final InFlightCommand refused = submit(order('a'));
        logOn();
        refuse(refused, RejectCode.OVERLOADED);
        for (int i = 0; i < 2 * WINDOW; i++) {
            answer(submit(cancel('b')), RejectReason.NONE);
        }
        written.clear();

        assertThat(answer(refused, RejectReason.IN_DOUBT)).isEqualTo(Verdict.IN_DOUBT);
        submit(order('c'));
        assertWritten("c 7/10");
    }

    @Test
    void shouldSendCommandsOfALostEpochAgainInOrderUnlessTheyMayHaveBeenExecuted() {
        open(7);
        final InFlightCommand resent = submit(order('a'));
        logOn();
        final InFlightCommand order = submit(order('b'));
        final InFlightCommand cancel = submit(cancel('c'));
        written.clear();

        assertThat(answer(resent, RejectReason.IN_DOUBT)).isEqualTo(Verdict.IN_DOUBT);
        assertThat(answer(order, RejectReason.IN_DOUBT)).isEqualTo(Verdict.UNSENT);
        submit(order('d'));
        grant(8);
        assertWritten("open", "b 8/1");

        answer(cancel, RejectReason.IN_DOUBT);
        assertWritten("c 8/2", "d 8/3");
    }

    @Test
    void shouldUseRequestIdsUntilTheExchangeGivesAnEpoch() {
        logOn();
        submit(order('a'));
        outbound.onOtherOutcome(outcome(request, RejectReason.UNSUPPORTED, 0), nowNs);
        assertWritten("open", "a");

        pass(Numbering.REQUEST_INTERVAL_NS);
        submit(order('b'));
        grant(7);
        submit(order('c'));
        assertWritten("open", "b", "c 7/1");
    }

    @Test
    void shouldNotWaitLongerForAnEpochThanForALogon() {
        logOn();
        submit(cancel('a'));
        pass(TimeUnit.MILLISECONDS.toNanos(ctx.connectTimeoutMs()));

        assertWritten("open", "a");
    }

    @Test
    void shouldUseRequestIdsWhenTheGatewayCannotForwardNumbers() {
        open(7);
        assertThat(refuse(submit(cancel('a')), RejectCode.UNAVAILABLE)).isEqualTo(Verdict.FINAL);
        submit(cancel('b'));
        pass(Numbering.REQUEST_INTERVAL_NS);
        submit(cancel('c'));

        assertWritten("a 7/1", "b", "c 7/2");
    }

    @Test
    void shouldKeepNumberingWhileAnotherGatewayMayDeliverANumberedOrder() {
        open(7);
        final InFlightCommand refused = submit(order('a'));
        submit(order('b'));
        refuse(refused, RejectCode.UNAVAILABLE);
        submit(cancel('c'));
        assertWritten("a 7/1", "b 7/2");

        logOn();

        assertWritten("b 7/2", "c 7/3");
    }

    @Test
    void shouldKeepItsEpochThroughAnElectionWhileAnEarlierCommandIsUnanswered() {
        open(7);
        submit(order('a'));
        refuse(submit(order('b')), RejectCode.UNAVAILABLE);
        logOn();

        assertWritten("a 7/1", "b 7/2", "a 7/1");
    }

    private void logOn() {
        outbound.onLoggedOn(nowNs);
    }

    private void open(final long epoch) {
        logOn();
        grant(epoch);
        assertWritten("open");
    }

    private void grant(final long epoch) {
        outbound.onOtherOutcome(outcome(request, RejectReason.NONE, epoch), nowNs);
    }

    private void pass(final long durationNs) {
        nowNs += durationNs;
        outbound.onTick(nowNs);
    }

    private InFlightCommand submit(final InFlightCommand flight) {
        outbound.submit(List.of(flight), nowNs);
        return flight;
    }

    private Verdict answer(final InFlightCommand flight, final RejectReason reason) {
        return outbound.onOutcome(flight, outcome(flight.key, reason, 0), nowNs);
    }

    private Verdict refuse(final InFlightCommand flight, final RejectCode code) {
        return outbound.onReject(flight, code, nowNs);
    }

    private void assertWritten(final String... frames) {
        assertThat(written).containsExactly(frames);
        written.clear();
    }

    private void onFrame(final byte[] frame) {
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, SimpleOpenFraming.HEADER_LENGTH);
        String number = "";
        if (header.schemaId() == NumberedDecoder.SCHEMA_ID) {
            final NumberedDecoder numbered = new NumberedDecoder().wrapAndApplyHeader(buffer, header.offset(), header);
            number = " " + numbered.epoch() + "/" + numbered.number();
            header.wrap(buffer, numbered.limit());
        }
        final CommandHeaderDecoder command =
                new CommandHeaderDecoder().wrap(buffer, header.offset() + MessageHeaderDecoder.ENCODED_LENGTH);
        switch (header.templateId()) {
            case OpenSenderDecoder.TEMPLATE_ID -> {
                request = new InFlightCommand.Key(command.requestIdHigh(), command.requestIdLow());
                written.add("open" + number);
            }
            case BatchDecoder.TEMPLATE_ID -> written.add("batch" + number);
            default -> written.add((char) command.requestIdLow() + number);
        }
    }

    private static InFlightCommand order(final char name) {
        final CommandEncoder command = new CommandEncoder().requestId(0, name);
        command.newOrder();
        return new InFlightCommand(command.buffer(), 0, command.length(), 1, Long.MAX_VALUE, null);
    }

    private static InFlightCommand cancel(final char name) {
        final CommandEncoder command = new CommandEncoder().requestId(0, name);
        command.cancelOrder().orderId(1);
        return new InFlightCommand(command.buffer(), 0, command.length(), 1, Long.MAX_VALUE, null);
    }

    private static InFlightCommand quote(final int levels) {
        final CommandEncoder command = new CommandEncoder().newRequestId();
        final MassQuoteEncoder.QuotesEncoder quotes = command.massQuote().quotesCount(levels);
        for (int i = 0; i < levels; i++) {
            quotes.next();
        }
        return new InFlightCommand(command.buffer(), 0, command.length(), 1, Long.MAX_VALUE, null);
    }

    private static CommandOutcomeDecoder outcome(
            final InFlightCommand.Key key, final RejectReason reason, final long orderId) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        new CommandOutcomeEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .requestIdHigh(key.high())
                .requestIdLow(key.low())
                .rejectReason(reason)
                .orderId(orderId);
        return new CommandOutcomeDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
    }
}
