package io.unidatum.exchange.client;

import static io.unidatum.exchange.client.ConnectedDispatcher.ACCOUNT;
import static io.unidatum.exchange.client.ConnectedDispatcher.ONE;
import static io.unidatum.exchange.client.ConnectedDispatcher.SECOND;
import static io.unidatum.exchange.client.ConnectedDispatcher.cancel;
import static io.unidatum.exchange.client.ConnectedDispatcher.order;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.SetAccountEncoder;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A leader rejects a command for a transient reason, executes the next one, and dies before it responds. The resend of
 * the first command must not take effect after the second.
 */
class CommandOrderTest {
    private final ConnectedDispatcher link = ConnectedDispatcher.started(EncodingVersions.GROUPS);

    @ParameterizedTest
    @EnumSource(names = {"REQUEST_ID", "GATEWAY_NUMBER"})
    void shouldNotPlaceARateLimitedOrderAfterItsCancel(final CommandIdentity identity) {
        link.identity = identity;
        allowOneMoreOrder();
        assertThat(link.executeDirectly(order("earlier", 10)).accepted()).isTrue();

        link.submitBatch("entry", List.of(order("a", 10), cancel("a")));
        loseResponsesInAnElection();

        assertThat(link.told).containsExactly("entry0 RATE_LIMITED", "entry1 UNKNOWN_ORDER");
        assertThat(link.machine.openOrderCount()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUEST_ID", "GATEWAY_NUMBER"})
    void shouldNotPlaceAnOrderInTheRoomThatALaterMassCancelFreed(final CommandIdentity identity) {
        link.identity = identity;
        link.operate(TestCommands.setCapacity(Capacity.NONE.with(Resource.ORDERS, 1_000)));
        boolean hasRoom = true;
        while (hasRoom) {
            hasRoom = link.executeDirectly(order("", 10)).accepted();
        }

        link.submit("order", order("a", 10));
        link.submit("cancel", command -> command.massCancel().instrumentId(0).side(Side.NULL_VAL));
        loseResponsesInAnElection();

        assertThat(link.told).containsExactly("order ORDER_CAPACITY", "cancel NONE");
        assertThat(link.machine.openOrderCount()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUEST_ID", "GATEWAY_NUMBER"})
    void shouldNotApplyAnAmendmentAfterALaterOne(final CommandIdentity identity) {
        link.identity = identity;
        allowOneMoreOrder();
        assertThat(link.executeDirectly(order("a", 10)).accepted()).isTrue();

        link.submit("to 11", amend(11));
        link.send();
        link.execute();
        link.nowNs += 2 * SECOND;
        link.submit("to 12", amend(12));
        loseResponsesInAnElection();

        assertThat(link.told).containsExactly("to 11 RATE_LIMITED", "to 12 NONE");
        assertThat(link.machine.lastSequence()).isEqualTo(link.results.get(1).lastSequence());
    }

    /** Limits the account to one order a second. */
    private void allowOneMoreOrder() {
        final TestCommands.Command command = TestCommands.setAccount(ACCOUNT, AccountStatus.ACTIVE);
        new SetAccountEncoder()
                .wrap(command.buffer(), MessageHeaderEncoder.ENCODED_LENGTH)
                .maxOrdersPerSecond(1);
        link.operate(command);
    }

    private void loseResponsesInAnElection() {
        link.send();
        link.execute();
        link.nowNs += 2 * SECOND;
        link.elect();
        link.settle();
    }

    private static Consumer<CommandEncoder> amend(final long price) {
        return command ->
                command.amendOrder().clientOrderId("a").newPrice(price * ONE).newQuantity(ONE);
    }
}
