package io.unidatum.exchange.gateway.protocol.websocket;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.gateway.core.account.AccountFeed;
import io.unidatum.exchange.gateway.core.account.GroupedFeeds;
import io.unidatum.exchange.gateway.core.orders.PreviewMarket;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.snapshot.OrderStateEncoder;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.util.HashMap;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class AccountStreamsTest {
    private static final long LARGE = PreviewMarket.FIRST_ACCOUNT;
    private static final long SMALL = LARGE + 1;

    @Test
    void shouldEndAStreamWhoseSnapshotDoesNotFitAfterAReload() {
        final ExchangeView view = new PreviewMarket(2).view;
        loadOrders(view, AccountStreams.MAX_RELOADED_ORDERS + 1);
        final AccountFeed feed = new AccountFeed();
        final Map<Long, Integer> texts = new HashMap<>();
        final AccountStreams streams = new AccountStreams(
                feed,
                () -> null,
                messages -> messages.forEach(
                        message -> texts.put(message.account(), message.texts().size())));
        feed.follow(LARGE, streams);
        feed.follow(SMALL, streams);

        feed.onLoaded(view);

        assertThat(texts).isEqualTo(Map.of(LARGE, 0, SMALL, 1));
    }

    @Test
    @Slow
    void shouldSendTheSameMessagesForGroupsAsForSingleCommands() {
        Property.tries(2)
                .check(
                        seeds(),
                        seed -> GroupedFeeds.<String>assertSameOutput(seed, (feed, output) -> {
                            final AccountStreams streams = new AccountStreams(
                                    feed,
                                    () -> AssetNetworks.NOT_LOADED,
                                    messages -> messages.forEach(
                                            message -> message.texts().forEach(text -> output.add(text.json()))));
                            GroupedFeeds.ACCOUNTS.forEach(account -> feed.follow(account, streams));
                        }));
    }

    private static void loadOrders(final ExchangeView view, final int count) {
        final OrderStateEncoder order = new OrderStateEncoder()
                .wrap(new UnsafeBuffer(new byte[OrderStateEncoder.BLOCK_LENGTH]), 0)
                .account(LARGE)
                .instrumentId(PreviewMarket.INSTRUMENT.instrumentId())
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST)
                .price(1)
                .quantity(1)
                .leaves(1);
        for (int id = 1; id <= count; id++) {
            order.orderId(id);
            view.onSnapshotMessage(order.sbeTemplateId(), order.buffer(), 0, order.sbeBlockLength(), 0);
        }
    }
}
