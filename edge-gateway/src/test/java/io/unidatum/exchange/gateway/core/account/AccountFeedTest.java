package io.unidatum.exchange.gateway.core.account;

import static io.unidatum.exchange.gateway.core.orders.PreviewMarket.FIRST_ACCOUNT;
import static io.unidatum.exchange.gateway.core.orders.PreviewMarket.ONE;
import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.core.orders.PreviewMarket;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.testing.property.Property;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a subscriber receives all of its account's events in order, and none of another account. */
class AccountFeedTest {
    private final PreviewMarket market = new PreviewMarket(2);
    private final AccountFeed feed = new AccountFeed();

    @BeforeEach
    void load() {
        feed.onLoaded(market.view);
        market.view.listener(feed);
    }

    @Test
    void shouldReportANewOrderWithItsTermsBeforeItsFills() {
        final Hearer hearer = new Hearer();
        feed.follow(FIRST_ACCOUNT, hearer);

        market.submit(FIRST_ACCOUNT + 1, limit(Side.SELL, ONE, 0));
        assertThat(hearer.heard).isEmpty();
        market.submit(FIRST_ACCOUNT, limit(Side.BUY, 3 * ONE, ONE));
        assertThat(hearer.heard).containsExactly("NEW 0 of 3, shows 1", "TRADE 1 of 3, shows 1", "end");

        feed.leave(FIRST_ACCOUNT, hearer);
        market.submit(FIRST_ACCOUNT, limit(Side.BUY, ONE, 0));
        assertThat(hearer.heard).hasSize(3);
    }

    @Test
    void shouldReportAnOrderToAFollowerThatJoinsDuringItsCommand() {
        final Hearer late = new Hearer();
        feed.follow(FIRST_ACCOUNT, new Hearer() {
            @Override
            public void onBalance(final Balance balance) {
                feed.follow(FIRST_ACCOUNT, late);
            }
        });

        market.submit(FIRST_ACCOUNT, limit(Side.BUY, ONE, 0));
        assertThat(late.heard).containsExactly("NEW 0 of 1, shows 0", "end");
    }

    @Test
    void shouldReportTheSameExecutionsForGroupsAsForSingleCommands() {
        Property.tries(2)
                .check(
                        seeds(),
                        seed -> GroupedFeeds.<Object>assertSameOutput(seed, (groupFeed, output) -> {
                            final AccountListener listener = new Hearer() {
                                @Override
                                public void onExecution(final Execution execution, final OrderRecord latest) {
                                    output.add(List.of(execution, latest));
                                }

                                @Override
                                public void onCommandEnd() {
                                    output.add(groupFeed.eventSequence());
                                }
                            };
                            GroupedFeeds.ACCOUNTS.forEach(account -> groupFeed.follow(account, listener));
                        }));
    }

    private static OrderSpec limit(final Side side, final long quantity, final long shown) {
        return OrderSpec.builder()
                .instrumentId(PreviewMarket.INSTRUMENT.instrumentId())
                .side(side)
                .type(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .price(100 * ONE)
                .quantity(quantity)
                .displayQuantity(shown)
                .build();
    }

    private static class Hearer implements AccountListener {
        private final List<String> heard = new ArrayList<>();

        @Override
        public void onLoaded(final long account, final long deliveredUntil) {}

        @Override
        public void onExecution(final Execution execution, final OrderRecord latest) {
            heard.add(execution.kind() + " " + execution.order().filledQuantity() / ONE + " of "
                    + execution.order().quantity() / ONE + ", shows "
                    + execution.order().spec().displayQuantity() / ONE);
        }

        @Override
        public void onCommandEnd() {
            heard.add("end");
        }
    }
}
