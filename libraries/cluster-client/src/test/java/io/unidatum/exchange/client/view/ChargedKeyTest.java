package io.unidatum.exchange.client.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The view must charge an order to the same API key's spending limit as the state machine does. */
class ChargedKeyTest {
    private static final long ONE = StateMachineFixture.ONE;
    private static final long ALICE = StateMachineFixture.FIRST_ACCOUNT;
    private static final long BOB = ALICE + 1;
    private static final long ALICES_KEY = 71;
    private static final long BOBS_KEY = 72;

    private final ExchangeView view = new ExchangeView();
    private final StateMachineFixture exchange = new StateMachineFixture(view, 2);
    private long requests;

    @BeforeEach
    void createLimitedKeys() {
        exchange.administer(TestCommands.setEncodingVersion(EncodingVersions.LISTS_AND_LIMITS));
        createLimitedKey(ALICE, ALICES_KEY);
        createLimitedKey(BOB, BOBS_KEY);
    }

    @Test
    void shouldChargeAnOrderToALimitedKeyOfItsOwnAccount() {
        assertChargedTo(buyForAlice(ALICES_KEY), ALICES_KEY);
    }

    @Test
    void shouldNotChargeAnOrderToAKeyOfAnotherAccount() {
        assertChargedTo(buyForAlice(BOBS_KEY), 0);
    }

    @Test
    void shouldNotChargeAnAmendedOrderToAKeyOfAnotherAccount() {
        final long orderId = buyForAlice(ALICES_KEY);

        tradeForAlice(BOBS_KEY, command -> command.amendOrder().orderId(orderId).newPrice(101 * ONE));

        assertChargedTo(orderId, 0);
    }

    private void assertChargedTo(final long orderId, final long apiKeyId) {
        final ExchangeView image = new ExchangeView();
        exchange.snapshot(image);

        assertThat(image.order(orderId).chargedKey()).as("in the snapshot").isEqualTo(apiKeyId);
        assertThat(view.order(orderId).chargedKey()).as("from the events").isEqualTo(apiKeyId);
    }

    private void createLimitedKey(final long account, final long apiKeyId) {
        final SpendingLimit limit = new SpendingLimit("USD", 1_000 * ONE, SpendingPeriod.TOTAL);
        exchange.administer(encode(
                account,
                0,
                command -> command.setApiKey().apiKeyId(apiKeyId).generation(1).enabled(BooleanType.TRUE)));
        exchange.administer(encode(account, 0, command -> limit.encode(command, apiKeyId)));
    }

    private long buyForAlice(final long apiKeyId) {
        return tradeForAlice(apiKeyId, command -> command.newOrder()
                .instrumentId(1)
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST)
                .price(100 * ONE)
                .quantity(ONE));
    }

    /** Sends a command that must be accepted, and returns its order's id. */
    private long tradeForAlice(final long apiKeyId, final Consumer<CommandEncoder> body) {
        final CommandOutcomeDecoder outcome = exchange.trade(encode(ALICE, apiKeyId, body));
        assertThat(outcome.rejectReason()).isEqualTo(RejectReason.NONE);
        return outcome.orderId();
    }

    private TestCommands.Command encode(final long account, final long apiKeyId, final Consumer<CommandEncoder> body) {
        final CommandEncoder command = new CommandEncoder()
                .requestId(1, ++requests)
                .account(account)
                .actor(apiKeyId)
                .validUntil(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() + 25_000));
        body.accept(command);
        return new TestCommands.Command(new UnsafeBuffer(command.buffer(), 0, command.length()), 1, requests);
    }
}
