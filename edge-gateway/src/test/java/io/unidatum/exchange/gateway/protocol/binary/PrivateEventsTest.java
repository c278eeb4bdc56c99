package io.unidatum.exchange.gateway.protocol.binary;

import static io.unidatum.exchange.gateway.core.orders.PreviewMarket.FIRST_ACCOUNT;
import static io.unidatum.exchange.gateway.core.orders.PreviewMarket.ONE;
import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.gateway.core.account.AccountFeed;
import io.unidatum.exchange.gateway.core.account.GroupedFeeds;
import io.unidatum.exchange.gateway.core.orders.PreviewMarket;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.testing.property.Property;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

/** Tests the window of recent events. It covers all accounts, so maintaining it must be cheap for the view's thread. */
class PrivateEventsTest {
    private static final int EVENTS = 10_000;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final PreviewMarket market = new PreviewMarket(1);
    private final AccountFeed feed = new AccountFeed();

    @Test
    void shouldNotAllocateForAnAccountWithoutFollowers() {
        new PrivateEvents(feed, 64 * 1024, batch -> {});
        feed.onLoaded(market.view);
        market.view.listener(feed);
        market.submit(FIRST_ACCOUNT, order());
        final AccountView account = market.view.account(FIRST_ACCOUNT);
        assertThat(account.openOrders()).hasSize(1);

        tellOf(account);
        final long before = threads.getCurrentThreadAllocatedBytes();
        tellOf(account);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(EVENTS);
    }

    @Test
    void shouldSendTheSameBytesForGroupsAsForSingleCommands() {
        Property.tries(2)
                .check(
                        seeds(),
                        seed -> GroupedFeeds.<Byte>assertSameOutput(seed, (groupFeed, output) -> {
                            final PrivateEvents events = new PrivateEvents(groupFeed, 64 * 1024, batch -> {
                                for (final EventBatch.AccountFrames frames : batch.accounts()) {
                                    for (int i = 0; i < frames.frames.length(); i++) {
                                        output.add(frames.frames.bytes()[i]);
                                    }
                                }
                            });
                            events.follow(FIRST_ACCOUNT);
                        }));
    }

    private void tellOf(final AccountView account) {
        final var order = account.openOrders().iterator().next();
        final var balance = account.balances().iterator().next();
        for (int i = 0; i < EVENTS; i++) {
            feed.onOrder(order);
            feed.onBalance(balance);
        }
    }

    private static OrderSpec order() {
        return OrderSpec.builder()
                .instrumentId(PreviewMarket.INSTRUMENT.instrumentId())
                .side(Side.BUY)
                .type(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .price(100 * ONE)
                .quantity(ONE)
                .build();
    }
}
