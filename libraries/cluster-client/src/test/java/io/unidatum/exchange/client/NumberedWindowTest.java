package io.unidatum.exchange.client;

import static io.unidatum.exchange.client.ConnectedDispatcher.SECOND;
import static io.unidatum.exchange.client.ConnectedDispatcher.WINDOW;
import static io.unidatum.exchange.client.ConnectedDispatcher.order;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Publication;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.GroupOutcomeReader;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import java.util.Collections;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests numbering, grouping and resending within one epoch, against the real state machine. */
class NumberedWindowTest {
    private final ConnectedDispatcher link = ConnectedDispatcher.started(EncodingVersions.GROUPS);

    @Test
    void shouldSendCommandsReleasedTogetherAsOneGroupAndALoneCommandAtOnce() {
        final int remembered = link.machine.state().requests.size();
        link.submit("a");
        link.submit("b");
        assertThat(link.send()).containsExactly("1-2");
        link.submit("c");
        assertThat(link.send()).containsExactly("3-3");

        link.settle();

        assertThat(link.told).containsExactly("a NONE", "b NONE", "c NONE");
        assertThat(link.results).extracting(CommandResult::requestIdLow).containsExactly(1L, 2L, 3L);
        assertThat(link.machine.state().requests.size()).isEqualTo(remembered);
        assertThat(link.queue.pending()).isZero();
    }

    @Test
    void shouldKeepABatchInOneGroup() {
        for (int i = 0; i < 250; i++) {
            link.submit("single");
        }
        link.submitBatch("batch", Collections.nCopies(10, order("", 1)));

        assertThat(link.send()).containsExactly("1-250", "251-260");
    }

    @Test
    void shouldReplayTheOutcomeOfARequestIdThatIsSubmittedTwice() {
        final Consumer<CommandEncoder> keyed = command -> order("", 1).accept(command.requestId(3, 4));
        link.identity = CommandIdentity.REQUEST_ID;
        link.submit("first", keyed);
        link.submit("retry", keyed);

        link.settle();

        assertThat(link.told).containsExactly("first NONE", "retry NONE");
        assertThat(link.results).extracting(CommandResult::replayed).containsExactly(false, true);
        assertThat(link.machine.openOrderCount()).isEqualTo(1);
    }

    @Test
    void shouldResendFromTheOldestNumberAfterAnElectionAndExecuteEachOnce() {
        link.submit("executed");
        link.send();
        link.execute();
        link.submit("lost");
        link.send();
        link.elect();
        link.submit("new");

        assertThat(link.send()).containsExactly("1-3");
        link.settle();

        assertThat(link.told).containsExactly("executed NONE", "lost NONE", "new NONE");
        assertThat(link.results).extracting(CommandResult::orderId).containsExactly(1L, 2L, 3L);
        assertThat(link.machine.openOrderCount()).isEqualTo(3);
    }

    @Test
    void shouldTakeAFormerLeadersOutcomeAsFinal() {
        link.submit("a");
        link.send();
        link.execute();
        final byte[] late = link.egress.poll();
        link.elect();
        link.send();

        link.respond(late, false);
        assertThat(link.told).containsExactly("a NONE");

        link.settle();
        assertThat(link.told).hasSize(1);
        assertThat(link.machine.openOrderCount()).isEqualTo(1);
    }

    @Test
    void shouldResendWithGrowingDelaysWhileTheResponseIsOverdue() {
        link.submit("a");
        link.send();
        link.pass(SECOND - 1);
        assertThat(link.send()).isEmpty();
        link.pass(1);
        assertThat(link.send()).containsExactly("1-1");
        link.pass(2 * SECOND - 1);
        assertThat(link.send()).isEmpty();
        link.pass(1);
        assertThat(link.send()).containsExactly("1-1");
    }

    @Test
    void shouldReportThatALostCommandHadNoEffectOnceALaterOneHasExecuted() {
        link.submit("lost");
        link.send();
        link.ingress.clear();
        link.submit("later");
        link.settle();

        link.pass(SECOND);
        link.settle();

        assertThat(link.told).containsExactly("later NONE", "lost failed BACK_PRESSURED");
        assertThat(link.machine.openOrderCount()).isEqualTo(1);
    }

    @Test
    void shouldStartANewGroupAfterACommandThatFailedAtItsDeadline() {
        link.submit("a");
        link.timeoutNs = SECOND / 2;
        link.submit("b");
        link.timeoutNs = 20 * SECOND;
        link.submit("c");
        link.send();
        link.pass(SECOND / 2);
        link.elect();

        assertThat(link.send()).containsExactly("1-1", "3-3");
        link.settle();

        assertThat(link.told).containsExactly("b failed IN_DOUBT", "a NONE", "c NONE");
    }

    @Test
    void shouldNotSendAWholeWindowAboveTheOldestAwaitedNumber() {
        link.submit("oldest");
        link.send();
        link.execute();
        link.egress.clear();
        for (int i = 1; i < WINDOW; i++) {
            link.submit("between");
        }
        link.settle();
        link.told.clear();
        link.submit("beyond");
        assertThat(link.send()).isEmpty();

        link.pass(SECOND);
        assertThat(link.send()).containsExactly("1-1");
        link.settle();

        assertThat(link.told).containsExactly("oldest NONE", "beyond NONE");
        assertThat(link.machine.openOrderCount()).isEqualTo(WINDOW + 1);
    }

    @Test
    void shouldDistinguishUnsentCommandsFromThoseInDoubt() {
        link.submit("sent");
        link.send();
        link.offerResult = Publication.BACK_PRESSURED;
        link.timeoutNs = SECOND / 2;
        link.submit("pressed");
        link.send();
        link.pass(SECOND / 2);
        link.offerResult = Publication.NOT_CONNECTED;
        link.submit("unsent");
        link.send();
        assertThat(link.dispatcher.failUnsent(false)).isEqualTo(1);
        link.submit("last");
        link.dispatcher.failAll();

        assertThat(link.told)
                .containsExactly(
                        "pressed failed BACK_PRESSURED",
                        "unsent failed UNAVAILABLE",
                        "sent failed IN_DOUBT",
                        "last failed UNAVAILABLE");
        assertThat(link.queue.pending()).isZero();
    }

    @Test
    void shouldPassOnTheRejectOfAClientsOwnNumber() {
        link.submit("open", command -> command.openSender().window(64));
        link.settle();
        final long epoch = link.results.get(0).orderId();
        link.identity = CommandIdentity.CLIENT_NUMBER;
        link.submit("second", command -> order("", 1).accept(command.requestId(epoch, 2)));
        link.submit("first", command -> order("", 1).accept(command.requestId(epoch, 1)));
        link.submit("foreign", command -> order("", 1).accept(command.requestId(epoch + 1, 1)));

        link.settle();

        assertThat(link.told).containsExactly("open NONE", "second NONE", "first PASSED_OVER", "foreign IN_DOUBT");
        assertThat(link.dispatcher.hasSender()).isTrue();
    }

    @Test
    void shouldNotAllocate() {
        final CommandEncoder command = new CommandEncoder().account(ConnectedDispatcher.ACCOUNT);
        command.validUntil(link.nowNs + 20 * SECOND).cancelOrder().orderId(1);
        final int[] outcomes = new int[1];
        final CommandListener listener = new CommandListener() {
            @Override
            public CommandIdentity identity() {
                return CommandIdentity.GATEWAY_NUMBER;
            }

            @Override
            public void onOutcome(final CommandOutcomeDecoder outcome) {
                outcomes[0]++;
            }

            @Override
            public void onFailure(final CommandFailure failure) {
                throw new AssertionError(failure);
            }
        };
        final GroupOutcomeReader response = new GroupOutcomeReader();
        final Consumer<PendingCommand> toDispatcher = link.dispatcher::add;
        final CommandTransport cluster = (buffer, offset, length) -> {
            final int responseLength =
                    link.machine.onCommand(link.nowNs, ConnectedDispatcher.GATEWAY, buffer, offset, length);
            return response.wrap(link.machine.response(), 0, responseLength) ? 1 : 0;
        };

        final long allocated = AllocatedBytes.of(() -> {
            for (int i = 0; i < 1_000; i++) {
                link.queue.submit(command.buffer(), 0, command.length(), link.nowNs + SECOND, listener);
                link.queue.take(toDispatcher, 1);
                link.dispatcher.send(cluster, link.nowNs);
                link.dispatcher.tick(cluster, true, link.nowNs);
                link.dispatcher.onGroupOutcome(response);
            }
        });

        assertThat(outcomes[0]).isEqualTo(21_000);
        // Allocating even one object per command would take 16,000 bytes.
        assertThat(allocated).isLessThan(4_000);
    }
}
