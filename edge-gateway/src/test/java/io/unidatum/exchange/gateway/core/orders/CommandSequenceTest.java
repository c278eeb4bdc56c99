package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.orders.CommandSequence.Turn;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CommandSequenceTest {
    private final CommandSequence sequence = new CommandSequence();
    private final List<String> sent = new CopyOnWriteArrayList<>();

    @Test
    void shouldSendInTheOrderOfArrivalWithoutWaitingForResponses() {
        final Turn first = patient();
        send(patient(), "second");
        send(patient(), "third");
        assertThat(sent).isEmpty();

        send(first, "first");

        assertThat(sent).containsExactly("first", "second", "third");
    }

    @Test
    void shouldKeepAHeldTurnUntilItIsReleased() {
        final Turn first = patient();
        first.hold();
        send(first, "replayed");
        send(patient(), "later");
        send(first, "repeated");
        assertThat(sent).containsExactly("replayed", "repeated");

        first.release();

        assertThat(sent).containsExactly("replayed", "repeated", "later");
    }

    @Test
    void shouldSendAnotherCommandOfARequestOnlyUntilALaterOneHasSent() {
        final Turn first = patient();
        final Turn second = patient();
        send(first, "replayed");
        send(first, "repeated");
        send(second, "later");
        second.release();

        assertThat(resultOf(send(first, "overtaken"))).isEqualTo("OVERLOADED");
        assertThat(resultOf(send(second, "released"))).isEqualTo("OVERLOADED");
        assertThat(sent).containsExactly("replayed", "repeated", "later");
    }

    @Test
    void shouldNeverSendTheCommandOfARequestThatHasBeenAnswered() {
        final Turn refused = patient();
        final Turn timedOut = patient();
        final CompletableFuture<String> dropped = send(timedOut, "dropped");
        send(patient(), "last");

        timedOut.close();
        assertThat(sent).isEmpty();
        refused.close();

        assertThat(resultOf(dropped)).isEqualTo("OVERLOADED");
        assertThat(sent).containsExactly("last");
    }

    @Test
    void shouldOvertakeOnlyTheEarlierRequestsThatAreNotReady() {
        final Turn stuck = patient();
        send(patient(), "ready");
        final Turn overdue = sequence.nextTurn(Duration.ZERO);
        final Turn later = patient();

        assertThat(resultOf(send(overdue, "overdue"))).isEqualTo("overdue");

        assertThat(resultOf(send(stuck, "stuck"))).isEqualTo("OVERLOADED");
        send(later, "later");
        assertThat(sent).containsExactly("ready", "overdue", "later");
    }

    @Test
    void shouldLookUpOnlyAfterAllEarlierResponses() {
        final Turn first = patient();
        final Turn second = patient();
        final CompletableFuture<String> lookup = lookUp(patient());

        second.close();
        assertThat(lookup).isNotDone();
        first.close();

        assertThat(lookup).isCompletedWithValue("found");
    }

    @Test
    void shouldRefuseALookupIfAnEarlierResponseIsLate() {
        send(patient(), "unanswered");

        assertThat(resultOf(lookUp(sequence.nextTurn(Duration.ZERO)))).isEqualTo("OVERLOADED");
    }

    private Turn patient() {
        return sequence.nextTurn(Duration.ofHours(1));
    }

    private CompletableFuture<String> send(final Turn turn, final String command) {
        return turn.send(() -> {
            sent.add(command);
            return CompletableFuture.completedFuture(command);
        });
    }

    private static CompletableFuture<String> lookUp(final Turn turn) {
        return turn.afterEarlier(() -> CompletableFuture.completedFuture("found"));
    }

    private static String resultOf(final CompletableFuture<String> future) {
        return future.orTimeout(30, TimeUnit.SECONDS)
                .exceptionally(
                        failure -> Failures.errorOr(failure, ApiError.INTERNAL).code())
                .join();
    }
}
