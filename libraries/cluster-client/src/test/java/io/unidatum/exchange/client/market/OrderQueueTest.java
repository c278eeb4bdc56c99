package io.unidatum.exchange.client.market;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.sbe.common.Side;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OrderQueueTest {
    private final PriceLevels levels = new PriceLevels(Side.SELL);
    private final OrderQueue queue = new OrderQueue(levels);
    private final List<RestingOrder> resting = new ArrayList<>();
    private final Map<Long, Long> received = new HashMap<>();
    private long lastId;

    @BeforeEach
    void recordChanges() {
        queue.recordChanges(true);
    }

    @Test
    void changesLeadToTheBestOrdersOfASortedListWhileTheBookOutgrowsTheWindowAndEmpties() {
        final Random random = new Random(41);
        for (int step = 0; step < 16_000; step++) {
            if (resting.isEmpty() || random.nextInt(100) < (step < 6_000 ? 65 : 20)) {
                add(1 + random.nextInt(400), 1 + random.nextInt(5));
            } else {
                final int index = random.nextInt(resting.size());
                take(index, random.nextInt(4) == 0 ? random.nextInt(2) : resting.get(index).displayed);
            }
            if (random.nextInt(40) == 0) {
                receive();
                assertThat(received)
                        .isEqualTo(resting.stream()
                                .sorted(Comparator.<RestingOrder>comparingLong(order -> order.price)
                                        .thenComparingLong(order -> order.publicId))
                                .limit(FeedLayout.MAX_ORDERS)
                                .collect(Collectors.toMap(order -> order.publicId, order -> order.displayed)));
            }
        }
    }

    @Test
    void changeInABookOfAMillionOrdersTouchesOnlyWhatTheWindowGainsAndLoses() {
        for (int i = 0; i < 1_000_000; i++) {
            add(100 + i / 1_000, 1);
        }
        assertThat(queue.changes().touched()).isEqualTo(FeedLayout.MAX_ORDERS);
        receive();

        take(500_000, 1);
        assertThat(queue.changes().touched()).isZero();
        add(99, 1);
        final List<Long> changed = new ArrayList<>();
        queue.changes().forEach((id, price, quantity) -> changed.add(id));
        assertThat(changed).containsExactly(1_000_001L, 1_000L);
    }

    private void add(final long price, final long quantity) {
        levels.change(price, quantity, 1);
        final RestingOrder order = new RestingOrder();
        queue.add(order, ++lastId, price, quantity);
        resting.add(order);
    }

    private void take(final int index, final long quantity) {
        final RestingOrder order = resting.get(index);
        final boolean isAll = quantity == order.displayed;
        levels.change(order.price, -quantity, isAll ? -1 : 0);
        if (isAll) {
            resting.remove(index);
        }
        queue.take(order, quantity);
    }

    private void receive() {
        queue.changes()
                .forEach((id, price, quantity) ->
                        received.compute(id, (key, before) -> quantity == 0 ? null : quantity));
        queue.changes().clear();
    }
}
