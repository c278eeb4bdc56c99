package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.testing.property.Generators.integers;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.base.Timed;
import io.unidatum.exchange.engine.dispatch.DueWork;
import io.unidatum.exchange.engine.state.BareState;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.FirmVolume;
import io.unidatum.exchange.engine.state.accounts.WatchedConnection;
import io.unidatum.exchange.testing.property.Property;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that due items are ordered by time and then by id, after any sequence of updates and removals. */
class DeadlineHeapTest {
    private static final int ITEMS = 100;

    private static final class Item implements Timed {
        final long id;
        final long subId;
        long time = Deadlines.NEVER;
        private int heapIndex = NOT_TIMED;

        Item(final long id, final long subId) {
            this.id = id;
            this.subId = subId;
        }

        @Override
        public long timedId() {
            return id;
        }

        @Override
        public long timedSubId() {
            return subId;
        }

        @Override
        public int heapIndex() {
            return heapIndex;
        }

        @Override
        public void heapIndex(final int index) {
            heapIndex = index;
        }
    }

    @SuppressWarnings("unchecked")
    @Test
    void shouldMatchASortedList() {
        Property.tries(300).check(integers(0, ITEMS * 20 - 1).list(0, 300), changes -> {
            final Deadlines deadlines = new Deadlines();
            final DeadlineHeap<Timed> heap = (DeadlineHeap<Timed>) (DeadlineHeap<?>) deadlines.connections;
            final List<Item> items = new ArrayList<>();
            for (int i = 0; i < ITEMS; i++) {
                items.add(new Item(i / 10, i % 10));
            }
            for (final int change : changes) {
                final Item item = items.get(change / 20);
                if (change % 20 == 0) {
                    item.time = Deadlines.NEVER;
                    heap.remove(item);
                } else {
                    item.time = change % 20;
                    heap.set(item, item.time);
                }
                assertThat(heap.time(item)).isEqualTo(item.time);
                assertThat(deadlines.next())
                        .isEqualTo(items.stream().mapToLong(i -> i.time).min().orElseThrow());
            }
            final List<Item> expected = items.stream()
                    .filter(item -> item.time <= 10)
                    .sorted(Comparator.<Item>comparingLong(i -> i.time)
                            .thenComparingLong(i -> i.id)
                            .thenComparingLong(i -> i.subId))
                    .toList();
            final List<Timed> taken = new ArrayList<>();
            for (Timed item = heap.takeDue(10); item != null; item = heap.takeDue(10)) {
                taken.add(item);
            }
            assertThat(taken).isEqualTo(expected);
            assertThat(heap.size()).isEqualTo((int)
                    items.stream().filter(i -> i.time > 10 && i.time < 20).count());
            items.forEach(heap::remove);
            assertThat(deadlines.next()).isEqualTo(Deadlines.NEVER);
        });
    }

    @Test
    void shouldRunDueWorkKindByKindUntilNoneIsLeft() {
        final BareState bare = new BareState();
        final ExchangeState state = bare.state;
        final Deadlines deadlines = state.deadlines;
        final List<String> done = new ArrayList<>();
        final Expiries first = expiriesOf(bare, 1);
        final Expiries second = expiriesOf(bare, 2);
        final Expiries late = expiriesOf(bare, 3);
        final int account = bare.account;
        final WatchedConnection connection = new WatchedConnection(state.accounts.create(8), 8, 1);
        deadlines.connections.set(connection, 5);
        state.deadManTimers.start(account, 1, false, 1);
        deadlines.expiries.set(second, 9);
        deadlines.expiries.set(first, 9);
        deadlines.expiries.set(late, 11);
        deadlines.reviews.set(new FirmVolume(account, 7), 2);
        final DueWork work = new DueWork(
                state,
                (each, now) -> done.add("order " + state.orders.id(each.first())),
                (each, now) -> {
                    done.add("account " + state.accounts.id(each.account));
                    deadlines.expiries.set(first, 10);
                },
                (each, now) -> done.add("connection"),
                (each, now) -> done.add("instrument"),
                (each, now) -> done.add("review"));

        work.apply(0, 0);
        assertThat(done).isEmpty();
        work.apply(10, 0);
        assertThat(done).containsExactly("order 1", "order 2", "account 7", "connection", "review", "order 1");
        assertThat(deadlines.next()).isEqualTo(11);
    }

    private static Expiries expiriesOf(final BareState bare, final long orderId) {
        final Expiries expiries = new Expiries(bare.state.orders);
        expiries.add(bare.order(orderId));
        return expiries;
    }
}
