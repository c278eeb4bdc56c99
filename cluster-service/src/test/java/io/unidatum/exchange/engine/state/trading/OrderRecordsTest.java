package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;
import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.book.Prevention;
import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.state.BareState;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.testing.Slow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OrderRecordsTest {
    /** Enough to fill three pages of orders, and more than one of each side record. */
    private static final int MANY = 300_000;

    private final BareState bare = new BareState();
    private final ExchangeState state = bare.state;
    private final OrderRecords orders = state.orders;

    @Test
    void shouldCatchTheUseOfAFreedRecord() {
        final int order = bare.order(1);
        orders.release(order);

        assertThatThrownBy(() -> orders.price(order))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("OrderRecords")
                .hasMessageContaining("not in use");
        assertThatThrownBy(() -> orders.leaves(order, 1)).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> state.terms.stopTicks(order)).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> orders.release(order)).isInstanceOf(AssertionError.class);
    }

    @Test
    void shouldCatchTheUseOfNoRecord() {
        assertThatThrownBy(() -> orders.id(NO_ORDER)).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> state.accounts.id(NO_ACCOUNT)).isInstanceOf(AssertionError.class);
    }

    @Test
    void shouldLeaveNothingOfAnOrderToTheNextInItsRecord() {
        final int first = special(1);
        orders.makeSpecial(first, OrderFlag.REDUCE_ONLY, Prevention.CANCEL_BOTH);
        orders.iceberg(first, 1);
        state.extras.addFill(first, 1, 100, true);
        orders.release(first);

        final int second = bare.order(2);
        assertThat(second).isEqualTo(first);
        assertThat(orders.isSpecial(second) || orders.isGuarded(second) || orders.hasExtras(second))
                .isFalse();
        assertThat(orders.prevention(second)).isEqualTo(Prevention.CANCEL_NEWEST);
        state.terms.expireTime(second, 5);
        assertThat(state.lists.contains(second)).isFalse();
        assertThat(new long[] {
                    orders.flags(second),
                    orders.display(second),
                    state.terms.stopTicks(second),
                    state.extras.connectionId(second),
                    state.extras.filledLots(second)
                })
                .containsOnly(0);
    }

    @Test
    @Slow
    void shouldKeepAllRecordsWhileItGrowsAndReuseThoseThatWereFreed() {
        final List<Integer> all = new ArrayList<>();
        for (int id = 1; id <= MANY; id++) {
            all.add(special(id));
        }
        assertIdsAscend(all);
        final List<Integer> ends = ends();

        Collections.shuffle(all, new Random(1));
        all.forEach(orders::release);
        all.clear();
        for (int id = 1; id <= MANY; id++) {
            all.add(special(id));
        }
        assertIdsAscend(all);
        assertThat(ends()).isEqualTo(ends);
    }

    private int special(final long id) {
        final int order = bare.order(id);
        state.extras.connectionId(order, id);
        state.terms.stopTicks(order, id);
        state.lists.enlist(order, ListType.OCO, 2, new ClientOrderId());
        state.lists.listId(order, id);
        return order;
    }

    private List<Integer> ends() {
        return List.of(orders.endRecord(), state.extras.endRecord(), state.terms.endRecord(), state.lists.endRecord());
    }

    private void assertIdsAscend(final List<Integer> all) {
        final long[] expected = IntStream.rangeClosed(1, MANY).asLongStream().toArray();
        assertThat(all.stream().mapToLong(orders::id).toArray()).isEqualTo(expected);
        assertThat(all.stream().mapToLong(state.extras::connectionId).toArray()).isEqualTo(expected);
        assertThat(all.stream().mapToLong(state.terms::stopTicks).toArray()).isEqualTo(expected);
        assertThat(all.stream().mapToLong(state.lists::listId).toArray()).isEqualTo(expected);
    }
}
