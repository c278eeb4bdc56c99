package io.unidatum.exchange.client.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.binary.InFlightCommands.Verdict;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeEncoder;
import io.unidatum.exchange.sbe.order.KillSwitchEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the handling of responses to commands that may have been sent more than once. */
class InFlightCommandsTest {
    private static final long NOW = 1_000;

    private final InFlightCommands flights = new InFlightCommands();
    private final InFlightCommand flight = flight(NOW + 500);

    @ParameterizedTest
    @EnumSource(RejectReason.class)
    void shouldTakeAnyOutcomeOfACommandThatWasSentOnce(final RejectReason reason) {
        flight.copies = 1;
        assertThat(flights.onOutcome(flight, outcome(reason), NOW)).isEqualTo(Verdict.FINAL);
        assertThat(flights.size()).isZero();
    }

    @Test
    void shouldAcceptARememberedOutcomeFromAnyCopy() {
        flight.copies = 3;
        assertThat(flights.onOutcome(flight, outcome(RejectReason.NONE), NOW)).isEqualTo(Verdict.FINAL);
    }

    @Test
    void shouldAskAgainWhenOneCopyWasRefusedForTheMomentAndAnotherMayBeExecuted() {
        flight.copies = 2;
        assertThat(flights.onOutcome(flight, outcome(RejectReason.RATE_LIMITED), NOW))
                .isEqualTo(Verdict.RETRY);
        assertThat(flights.onReject(flight, RejectCode.WINDOW_FULL, NOW)).isEqualTo(Verdict.RETRY);
        assertThat(flight.retryNs).isGreaterThan(NOW);
        assertThat(flights.size()).isEqualTo(1);
    }

    @Test
    void shouldNotMistakeAnExpiredCopyForAProofThatTheFirstHadNoEffect() {
        flight.copies = 2;
        assertThat(flights.onOutcome(flight, outcome(RejectReason.EXPIRED_COMMAND), NOW))
                .isEqualTo(Verdict.IN_DOUBT);
        assertThat(flights.size()).isZero();
    }

    @Test
    void shouldNotMistakeALateCancelThatFindsNothingForAProofThatTheFirstCopyHadNoEffect() {
        flight.copies = 2;
        final CommandOutcomeDecoder late = outcome(RejectReason.UNKNOWN_ORDER);
        new CommandOutcomeEncoder()
                .wrap(new UnsafeBuffer(late.buffer()), late.offset())
                .time(flight.validUntil + 1);

        assertThat(flights.onOutcome(flight, late, NOW)).isEqualTo(Verdict.IN_DOUBT);
    }

    @Test
    void shouldTrustAGatewaysRefusalOfTheOnlyCopyAndRetryWhenInDoubt() {
        flight.copies = 1;
        assertThat(flights.onReject(flight, RejectCode.IN_DOUBT, NOW)).isEqualTo(Verdict.RETRY);
        assertThat(flight.hasOtherCopies()).isTrue();
        final InFlightCommand other = flight(NOW + 500);
        other.copies = 1;
        assertThat(flights.onReject(other, RejectCode.RATE_LIMITED, NOW)).isEqualTo(Verdict.FINAL);
    }

    @Test
    void shouldGiveUpAtTheDeadlineAndNotBefore() {
        assertThat(flights.removeExpired(NOW + 499)).isEmpty();
        assertThat(flights.removeExpired(NOW + 500)).isEqualTo(List.of(flight));
        assertThat(flights.size()).isZero();
    }

    private InFlightCommand flight(final long deadlineNs) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final KillSwitchEncoder encoder =
                new KillSwitchEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        encoder.header().requestIdHigh(1).requestIdLow(2);
        final InFlightCommand made = new InFlightCommand(
                buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength(), 7, deadlineNs, null);
        flights.add(made);
        return made;
    }

    private static CommandOutcomeDecoder outcome(final RejectReason reason) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        new CommandOutcomeEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .rejectReason(reason);
        return new CommandOutcomeDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
    }
}
