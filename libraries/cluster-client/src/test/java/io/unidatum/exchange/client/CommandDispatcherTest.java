package io.unidatum.exchange.client;

import static io.unidatum.exchange.client.ConnectedDispatcher.GATEWAY;
import static io.unidatum.exchange.client.ConnectedDispatcher.SECOND;
import static io.unidatum.exchange.client.ConnectedDispatcher.order;
import static io.unidatum.exchange.protocol.EncodingVersions.CAPACITY;
import static io.unidatum.exchange.protocol.EncodingVersions.GROUPS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Publication;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.CommandGroupEncoder;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Tests how a gateway gets, loses and does without its sender, against the real state machine. */
class CommandDispatcherTest {
    @Test
    void shouldHoldCommandsButNotQueriesUntilItHasASender() {
        final ConnectedDispatcher link = new ConnectedDispatcher(GROUPS);
        link.submit("held");
        link.submit("query", CommandEncoder::balancesQuery);
        assertThat(link.send()).isEmpty();
        assertThat(link.ingress).hasSize(2);
        link.execute();
        link.respond(link.egress.poll(), true);

        assertThat(link.send()).containsExactly("1-1");
    }

    @Test
    void shouldAskAgainIfItsRequestOrTheAnswerIsLost() {
        final ConnectedDispatcher link = new ConnectedDispatcher(GROUPS);
        link.submit("held");
        link.send();
        link.elect();
        link.send();
        link.execute();
        link.egress.clear();
        link.pass(SECOND);

        link.settle();

        assertThat(link.told).containsExactly("held NONE");
        assertThat(link.dispatcher.hasSender()).isTrue();
    }

    @Test
    void shouldGetASenderAtOnceAlthoughItsClockIsWrong() {
        final ConnectedDispatcher link = new ConnectedDispatcher(GROUPS);
        link.clockErrorNs = -60 * SECOND;

        link.settle();
        assertThat(link.dispatcher.hasSender()).isTrue();
    }

    @Test
    void shouldSendWithoutNumbersUntilTheClusterHasGroups() {
        final ConnectedDispatcher link = new ConnectedDispatcher(CAPACITY);
        link.submit("single");
        link.submitBatch("batch", List.of(order("", 1), order("", 1)));
        link.send();
        link.execute();
        link.respond();

        assertThat(link.send()).isEmpty();
        assertThat(link.ingress).as("the command and the batch").hasSize(2);
        link.settle();
        assertThat(link.told).containsExactly("single NONE", "batch0 NONE", "batch1 NONE");

        link.pass(SenderRequest.RETRY_NS / 2);
        link.send();
        assertThat(link.ingress).isEmpty();
        link.operate(TestCommands.setEncodingVersion(GROUPS));
        link.pass(SenderRequest.RETRY_NS / 2);
        link.settle();
        link.submit("numbered");
        assertThat(link.send()).containsExactly("1-1");
    }

    @Test
    void shouldLetUnnumberedCommandsFinishBeforeTheFirstGroup() {
        final ConnectedDispatcher link = ConnectedDispatcher.started(CAPACITY);
        link.operate(TestCommands.setEncodingVersion(GROUPS));
        link.pass(SenderRequest.RETRY_NS);
        link.submit("unnumbered", order("x", 1));
        link.send();
        link.ingress.removeLast();
        link.settle();
        link.submit("numbered", ConnectedDispatcher.cancel("x"));
        assertThat(link.dispatcher.hasSender()).isTrue();
        assertThat(link.send()).isEmpty();

        link.pass(SECOND);
        link.settle();

        assertThat(link.told).containsExactly("unnumbered NONE", "numbered NONE");
        assertThat(link.machine.openOrderCount()).isZero();
    }

    @Test
    void shouldNeverSendAClientsNumberOutsideAGroup() {
        final ConnectedDispatcher link = new ConnectedDispatcher(CAPACITY);
        link.identity = CommandIdentity.CLIENT_NUMBER;
        link.submitBatch("held", List.of(order("", 1), order("", 1)));
        link.settle();
        link.submit("later");
        link.settle();

        assertThat(link.told)
                .containsExactly("held0 failed UNAVAILABLE", "held1 failed UNAVAILABLE", "later failed UNAVAILABLE");
        assertThat(link.machine.openOrderCount()).isZero();
        assertThat(link.queue.pending()).isZero();
    }

    @Test
    void shouldHaveASenderByTheTimeAnAccountGetsOne() {
        final ConnectedDispatcher link = ConnectedDispatcher.started(CAPACITY);
        link.operate(TestCommands.setEncodingVersion(GROUPS));

        link.submit("open", command -> command.openSender().window(64));
        link.settle();

        assertThat(link.told).containsExactly("open NONE");
        assertThat(link.dispatcher.hasSender()).isTrue();
    }

    @Test
    void shouldSendCommandsAgainInOrderUnderANewEpochAfterAnEviction() {
        final ConnectedDispatcher link = ConnectedDispatcher.started(GROUPS);
        link.submit("before");
        link.settle();
        link.pass(31 * SECOND);
        assertThat(fillSenders(link)).isPositive();
        link.pass(31 * SECOND);
        link.submit("a");
        link.send();
        link.submit("b");
        link.send();
        link.submit("c");

        link.settle();

        assertThat(link.told).containsExactly("before NONE", "a NONE", "b NONE", "c NONE");
        assertThat(link.results).extracting(CommandResult::orderId).containsExactly(1L, 2L, 3L, 4L);
        assertThat(link.results).extracting(CommandResult::requestIdLow).containsExactly(1L, 1L, 2L, 3L);
    }

    @Test
    void shouldSendWithoutNumbersWhileThereIsNoRoomForASender() {
        final ConnectedDispatcher link = new ConnectedDispatcher(GROUPS);
        fillSenders(link);
        link.submit("a");
        link.settle();
        assertThat(link.told).containsExactly("a NONE");
        assertThat(link.dispatcher.hasSender()).isFalse();

        link.pass(31 * SECOND);
        link.settle();

        assertThat(link.dispatcher.hasSender()).isTrue();
    }

    @Test
    void shouldNeverRepeatACommandThatMayHaveExecutedBeforeARestore() {
        final ConnectedDispatcher link = ConnectedDispatcher.started(GROUPS);
        link.submit("executed");
        link.send();
        link.execute();
        link.submit("lost");
        link.send();
        link.machine.onRestored(link.nowNs);
        link.elect();
        link.send();
        link.execute();
        link.submit("unsent");

        link.settle();

        assertThat(link.told).containsExactly("executed failed IN_DOUBT", "lost failed IN_DOUBT", "unsent NONE");
        assertThat(link.machine.openOrderCount()).isEqualTo(2);
    }

    @Test
    void shouldDoubtOnlyTheCommandsBeforeARefusedGroup() {
        final ConnectedDispatcher link = ConnectedDispatcher.started(GROUPS);
        link.submit("unanswered");
        link.send();
        link.execute();
        link.egress.clear();
        link.machine.onRestored(link.nowNs);
        link.submit("refused");

        link.settle();

        assertThat(link.told).containsExactly("unanswered failed IN_DOUBT", "refused NONE");
        assertThat(link.machine.openOrderCount()).isEqualTo(2);
    }

    @Test
    void shouldReportARevokedKeyAndRecoverWhenItIsGrantedAgain() {
        final ConnectedDispatcher link = ConnectedDispatcher.started(GROUPS);
        link.operate(TestCommands.setPrincipal(GATEWAY.toBytes(), Role.GATEWAY, false));
        link.submit("revoked");
        link.settle();
        link.operate(TestCommands.setPrincipal(GATEWAY.toBytes(), Role.GATEWAY, true));
        link.pass(SenderRequest.RETRY_NS);
        link.settle();
        link.submit("granted");

        assertThat(link.send()).containsExactly("1-1");
        link.settle();
        assertThat(link.told).containsExactly("revoked NOT_AUTHORISED", "granted NONE");
    }

    @Test
    void shouldLeaveAnEpochWhoseNumbersTheClusterHasDiscarded() {
        final ConnectedDispatcher link = ConnectedDispatcher.started(GROUPS);
        link.submit("before");
        link.send();
        final byte[] farAhead = link.ingress.peek().clone();
        new CommandGroupEncoder()
                .wrap(new UnsafeBuffer(farAhead), MessageHeaderEncoder.ENCODED_LENGTH)
                .firstNumber(1_000_000);
        link.settle();
        link.execute(GATEWAY, farAhead);
        link.submit("discarded");
        link.settle();
        link.submit("after");
        link.settle();

        assertThat(link.told).containsExactly("before NONE", "discarded failed IN_DOUBT", "after NONE");
    }

    @Test
    void shouldGiveUpItsEpochIfTheClusterIsRestoredToAVersionWithoutGroups() {
        final ConnectedDispatcher link = ConnectedDispatcher.started(GROUPS);
        final ConnectedDispatcher older = new ConnectedDispatcher(CAPACITY);
        link.submit("a");

        for (link.send(); !link.ingress.isEmpty(); link.send()) {
            link.respond(older.execute(GATEWAY, link.ingress.poll()), true);
        }

        assertThat(link.told).containsExactly("a NONE");
        assertThat(link.dispatcher.hasSender()).isFalse();
        assertThat(older.machine.openOrderCount()).isEqualTo(1);
    }

    @Test
    void shouldSendCancelsButNoOrdersThatHaveWaitedThroughAPause() {
        for (final int version : new int[] {CAPACITY, EncodingVersions.DEADLINES}) {
            final ConnectedDispatcher link = ConnectedDispatcher.started(version);
            link.timeoutNs = 8 * SECOND;
            link.submit("open", order("x", 1));
            link.settle();
            link.submit("order");
            link.submitBatch("mixed", List.of(ConnectedDispatcher.cancel("y"), order("", 1)));
            link.submit("cancel", ConnectedDispatcher.cancel("x"));
            final long pauseNs = (version == CAPACITY ? 20 : 36) * SECOND;

            link.dispatcher.prolongCancels(pauseNs, link.nowNs + pauseNs);
            link.offerResult = Publication.NOT_CONNECTED;
            link.pass(pauseNs);
            link.dispatcher.failUnsent(true);
            link.offerResult = 1;
            link.settle();

            assertThat(link.told)
                    .containsExactly(
                            "open NONE",
                            "order failed UNAVAILABLE",
                            "mixed0 failed UNAVAILABLE",
                            "mixed1 failed UNAVAILABLE",
                            "cancel NONE");
        }
    }

    /** Lets other gateways open senders until there is no room for more, and returns their number. */
    private static int fillSenders(final ConnectedDispatcher link) {
        int count = 0;
        while (link.executeDirectly(command -> command.account(0).openSender().window(CommandRules.MAX_GATEWAY_WINDOW))
                .accepted()) {
            count++;
        }
        return count;
    }
}
