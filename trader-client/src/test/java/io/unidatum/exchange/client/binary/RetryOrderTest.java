package io.unidatum.exchange.client.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.binary.InFlightCommands.Verdict;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeEncoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a retry without a number never passes a later command. "-a" stands for the tombstone of order a. */
class RetryOrderTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final List<String> written = new ArrayList<>();
    private final InFlightCommands flights = new InFlightCommands();
    private final Outbound outbound =
            new Outbound(flights, new Numbering(new BinaryClientContext()), this::onFrame, () -> 1);
    private long nowNs = 1;

    @BeforeEach
    void logOn() {
        written.clear();
        outbound.onLoggedOn(nowNs);
    }

    @Test
    void shouldRevokeTheOrdersBeforeAMassCancelThatMayHaveBeenExecuted() {
        order('a');
        order('b');
        submit('c', CommandEncoder::massCancel);
        order('d');

        logOn();

        assertWritten("-a", "-b", "c", "d");
    }

    @Test
    void shouldRevokeAResentOrderAheadOfANewKillSwitch() {
        order('a');
        logOn();

        submit('b', CommandEncoder::killSwitch);

        assertWritten("a", "-a", "b");
    }

    @Test
    void shouldRevokeOnlyCommandsThatALaterOneWouldUndo() {
        quote('a', 1, 1);
        quote('b', 2, 1);
        quote('c', 2, 1);
        order('d');
        order('e');
        submit('f', command -> command.amendOrder().orderId(1));
        submit('g', command -> command.amendOrder().orderId(2));
        quote('h', 1, 0);
        submit('i', command -> command.cancelOrder().clientOrderId("d"));
        submit('j', command -> command.cancelOrder().orderId(3));
        submit('k', command -> command.amendOrder().orderId(1));
        submit('l', CommandEncoder::setDeadManTimer);

        logOn();

        assertWritten("-a", "-b", "c", "-d", "e", "-f", "g", "h", "i", "j", "k", "l");
    }

    @Test
    void shouldRetryARefusedOrderOnlyIfNothingHasFollowedIt() {
        final InFlightCommand first = order('a');
        final InFlightCommand last = order('b');
        logOn();
        outbound.onReject(first, RejectCode.RATE_LIMITED, nowNs);
        answer(last, NewOrderDecoder.TEMPLATE_ID, RejectReason.RATE_LIMITED, false);

        pass();

        assertWritten("a", "b", "-a", "b");
    }

    @Test
    void shouldNotResendAnOrderAfterALaterOneWasExecuted() {
        order('a');
        answer(order('b'), NewOrderDecoder.TEMPLATE_ID, RejectReason.NONE, false);

        logOn();

        assertWritten("-a");
    }

    @Test
    void shouldReportNoEffectOnceTheExchangeRemembersTheTombstone() {
        final InFlightCommand order = revokedOrder();

        assertThat(answerTombstone(order, RejectReason.UNKNOWN_ORDER, false)).isEqualTo(Verdict.RETRY);
        pass();
        assertWritten("-a");
        assertThat(answerTombstone(order, RejectReason.UNKNOWN_ORDER, true)).isEqualTo(Verdict.REVOKED);
    }

    @Test
    void shouldFetchTheOutcomeOfAnOrderThatWasExecutedBeforeItsTombstone() {
        final InFlightCommand order = revokedOrder();

        assertThat(answerTombstone(order, RejectReason.REQUEST_ID_REUSED, false))
                .isEqualTo(Verdict.RETRY);
        pass();
        assertWritten("a");
        assertThat(answer(order, NewOrderDecoder.TEMPLATE_ID, RejectReason.NONE, true))
                .isEqualTo(Verdict.FINAL);
    }

    @Test
    void shouldNotMistakeAnExpiredTombstoneForAProof() {
        assertThat(answerTombstone(revokedOrder(), RejectReason.EXPIRED_COMMAND, false))
                .isEqualTo(Verdict.IN_DOUBT);
    }

    @Test
    void shouldIgnoreTheTombstoneOfAnEarlierUseOfTheRequestId() {
        assertThat(answerTombstone(order('a'), RejectReason.REQUEST_ID_REUSED, false))
                .isEqualTo(Verdict.IGNORED);
    }

    @Test
    void shouldRetryACancelPastOtherCancelsButNotPastAnOrder() {
        final InFlightCommand cancel = submit('a', CommandEncoder::massCancel);
        submit('b', CommandEncoder::massCancel);
        logOn();
        outbound.onReject(cancel, RejectCode.OVERLOADED, nowNs);
        pass();
        assertWritten("a", "b", "a");

        outbound.onReject(cancel, RejectCode.OVERLOADED, nowNs);
        order('c');
        pass();

        assertWritten("c");
        assertThat(flights.removeExpired(nowNs)).containsExactly(cancel);
    }

    private InFlightCommand revokedOrder() {
        final InFlightCommand order = order('a');
        submit('b', CommandEncoder::massCancel);
        logOn();
        assertWritten("-a", "b");
        return order;
    }

    private InFlightCommand order(final char name) {
        return submit(name, command -> command.newOrder().clientOrderId(String.valueOf(name)));
    }

    private void quote(final char name, final int instrumentId, final int levels) {
        submit(name, command -> {
            final MassQuoteEncoder.QuotesEncoder quotes =
                    command.massQuote().instrumentId(instrumentId).quotesCount(levels);
            IntStream.range(0, levels).forEach(level -> quotes.next());
        });
    }

    private InFlightCommand submit(final char name, final Consumer<CommandEncoder> encoding) {
        final CommandEncoder command = new CommandEncoder().requestId(0, name);
        encoding.accept(command);
        final InFlightCommand flight =
                new InFlightCommand(command.buffer(), 0, command.length(), 1, Long.MAX_VALUE, null);
        outbound.submit(List.of(flight), nowNs);
        return flight;
    }

    private Verdict answerTombstone(final InFlightCommand order, final RejectReason reason, final boolean isReplayed) {
        return answer(order, CancelOrderDecoder.TEMPLATE_ID, reason, isReplayed);
    }

    private Verdict answer(
            final InFlightCommand flight, final int templateId, final RejectReason reason, final boolean isReplayed) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        new CommandOutcomeEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .commandTemplateId(templateId)
                .rejectReason(reason)
                .replayed(isReplayed ? BooleanType.TRUE : BooleanType.FALSE);
        return outbound.onOutcome(
                flight, new CommandOutcomeDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()), nowNs);
    }

    private void pass() {
        nowNs += SECOND;
        outbound.onTick(nowNs);
    }

    private void assertWritten(final String... frames) {
        assertThat(written).containsExactly(frames);
        written.clear();
    }

    private void onFrame(final byte[] frame) {
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, SimpleOpenFraming.HEADER_LENGTH);
        final long name = new CommandHeaderDecoder()
                .wrap(buffer, header.offset() + MessageHeaderDecoder.ENCODED_LENGTH)
                .requestIdLow();
        final boolean isTombstone = flights.find(0, name).templateId != header.templateId();
        written.add((isTombstone ? "-" : "") + (char) name);
    }
}
