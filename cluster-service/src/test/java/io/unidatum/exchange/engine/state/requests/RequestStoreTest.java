package io.unidatum.exchange.engine.state.requests;

import static io.unidatum.exchange.testing.property.Generators.integers;
import static io.unidatum.exchange.testing.property.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.base.KeyedHash;
import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Compares the store's contents and expiry with a reference model, including after a restore. */
@Slow
class RequestStoreTest {
    private static final long MILLISECOND = 1_000_000L;
    private static final int CAPACITY = 64;

    /** A request in the reference model. */
    private static final class Remembered {
        private long validUntil;
        private final long orderId;

        private Remembered(final long validUntil, final long orderId) {
            this.validUntil = validUntil;
            this.orderId = orderId;
        }
    }

    private final Map<Long, Remembered> plain = new HashMap<>();
    private final TreeMap<Long, List<Long>> ticks = new TreeMap<>();
    private final Outcome outcome = new Outcome();

    @Test
    void shouldMatchPlainMaps() {
        Property.tries(300).check(inputs -> {
            final long key = inputs.draw("key", longs());
            final List<Integer> steps =
                    inputs.draw("steps", integers(0, 1_000_000).list(0, 300));

            plain.clear();
            ticks.clear();
            RequestStore store = new RequestStore(CAPACITY, new KeyedHash(key), new SnapshotBarrier());
            long now = EngineFixture.START;
            long orderId = 0;
            for (final int step : steps) {
                // Usually advance by less than a millisecond, and occasionally by seconds or more than a turn of the
                // wheel.
                now += step % 50 == 0
                        ? 100_000 * MILLISECOND
                        : step % 7 == 0 ? step % 9000 * MILLISECOND : step % 300_000;
                expire(store, now);
                if (step % 11 == 0) {
                    final long gap = step * MILLISECOND;
                    now += gap;
                    prolong(store, gap);
                    expire(store, now);
                }
                if (step % 20 == 0) {
                    store = restored(store, now);
                }

                final long id = step % 97;
                final long validUntil = now + (step % 3 == 0 ? step % 30_000 * MILLISECOND : step % 3_000_000);
                final int record = store.find(id, ~id);
                assertThat(record != RequestTable.NONE).isEqualTo(plain.containsKey(id));
                if (record != RequestTable.NONE) {
                    store.extend(record, validUntil);
                    extend(id, validUntil);
                    store.recall(store.find(id, ~id), outcome);
                    assertThat(outcome.orderId()).isEqualTo(plain.get(id).orderId);
                } else if (!store.isFull()) {
                    outcome.reset(now);
                    outcome.orderId(++orderId);
                    store.remember(id, ~id, 0, validUntil, 1, 1, outcome);
                    plain.put(id, new Remembered(validUntil, orderId));
                    list(validUntil).add(id);
                }
                assertThat(store.size()).isEqualTo(plain.size()).isLessThanOrEqualTo(CAPACITY);
            }
            assertThat(ids(store))
                    .isEqualTo(ticks.values().stream().flatMap(List::stream).toList());
        });
    }

    @Test
    void shouldFindEveryLiveRequestWhileTheIndexGrows() {
        final RequestStore store = new RequestStore(CAPACITY, new KeyedHash(1), new SnapshotBarrier());
        final int stepsPerLife = 700_000;
        final long stepNs = 50_000;
        final long lastId = 1_000_000;
        for (long id = 0; id <= lastId; id++) {
            final long now = EngineFixture.START + id * stepNs;
            store.expire(now);
            outcome.orderId(id);
            store.remember(id, ~id, 0, now + stepsPerLife * stepNs, 1, 1, outcome);
        }

        final long[] found = LongStream.rangeClosed(0, lastId)
                .filter(id -> store.find(id, ~id) != RequestTable.NONE)
                .map(id -> store.table().get(store.find(id, ~id), RequestTable.ORDER_ID))
                .toArray();
        assertThat(store.size()).isBetween(stepsPerLife, stepsPerLife + 25);
        assertThat(found)
                .isEqualTo(LongStream.rangeClosed(lastId + 1 - store.size(), lastId)
                        .toArray());
    }

    private void expire(final RequestStore store, final long now) {
        store.expire(now);
        final long tick = RequestWheel.tick(now);
        ticks.headMap(tick).clear();
        plain.values().removeIf(request -> RequestWheel.tick(request.validUntil) < tick);
    }

    private void prolong(final RequestStore store, final long gap) {
        store.prolong(gap);
        final long ticksOfGap = RequestWheel.tick(gap);
        plain.values().forEach(request -> request.validUntil += ticksOfGap << RequestWheel.TICK_SHIFT);
        final TreeMap<Long, List<Long>> later = new TreeMap<>();
        ticks.forEach((tick, ids) -> later.put(tick + ticksOfGap, ids));
        ticks.clear();
        ticks.putAll(later);
    }

    private void extend(final long id, final long validUntil) {
        final Remembered request = plain.get(id);
        if (validUntil > request.validUntil) {
            final List<Long> before = list(request.validUntil);
            final List<Long> after = list(validUntil);
            if (before != after) {
                // The list's last element replaces the removed one.
                after.add(id);
                final long last = before.remove(before.size() - 1);
                before.replaceAll(each -> each == id ? last : each);
            }
            request.validUntil = validUntil;
        }
    }

    private List<Long> list(final long validUntil) {
        return ticks.computeIfAbsent(RequestWheel.tick(validUntil), tick -> new ArrayList<>());
    }

    private RequestStore restored(final RequestStore store, final long now) {
        final RequestStore copy = new RequestStore(CAPACITY, new KeyedHash(now), new SnapshotBarrier());
        copy.expire(now);
        for (final int record : store.inOrder()) {
            store.recall(record, outcome);
            copy.remember(
                    store.table().get(record, RequestTable.REQUEST_ID_HIGH),
                    store.table().get(record, RequestTable.REQUEST_ID_LOW),
                    0,
                    store.validUntil(record),
                    1,
                    1,
                    outcome);
        }
        assertThat(ids(copy)).isEqualTo(ids(store));
        return copy;
    }

    private static List<Long> ids(final RequestStore store) {
        final List<Long> ids = new ArrayList<>();
        for (final int record : store.inOrder()) {
            ids.add(store.table().get(record, RequestTable.REQUEST_ID_HIGH));
        }
        return ids;
    }
}
