package io.unidatum.exchange.gateway.core.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps the queue by hand, on a clock of its own. */
class FairQueueTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int THREADS = 3;
    private static final double PART = 0.25;

    private final FairQueue<String> queue = new FairQueue<>(THREADS, PART);
    private long nowNs;

    @Test
    void shouldLetAFirmPassThoseWhoHaveHadMoreTime() {
        for (int i = 0; i < 100; i++) {
            add(1, "flood");
        }
        run(10 * MS, false);
        add(2, "other");

        assertThat(run(MS, false)).isEqualTo("other");
    }

    @Test
    void shouldShareTimeRatherThanTurns() {
        for (int i = 0; i < 1_000; i++) {
            add(1, "long");
            add(2, "short");
        }
        final List<String> done = new ArrayList<>();
        while (done.size() < 330) {
            final FairQueue.Turn<String> turn = nextTurn();
            end(turn, turn.task().equals("long") ? 10 * MS : MS, true);
            done.add(turn.task());
        }

        assertThat(done).filteredOn("long"::equals).hasSizeLessThan(60);
    }

    @Test
    void shouldLeaveAThreadFreeOfOneFirmsTasks() {
        for (int i = 0; i < THREADS; i++) {
            add(1, "flood");
        }

        assertThat(startAll()).hasSize(THREADS - 1);
    }

    @Test
    void shouldLeaveAThreadFreeOfAllHeavyFirms() {
        LongStream.rangeClosed(1, THREADS).forEach(firm -> add(firm, "heavy"));
        final List<FairQueue.Turn<String>> first = startAll();
        LongStream.rangeClosed(1, THREADS).forEach(firm -> add(firm, "heavy"));
        nowNs += 500 * MS;
        first.forEach(turn -> queue.onDone(turn.owner(), 0, nowNs, false));

        assertThat(startAll()).hasSize(THREADS - 1);
        add(9, "light");
        assertThat(startAll()).extracting(FairQueue.Turn::task).containsExactly("light");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 16})
    void shouldHoldAllHeavyFirmsTogetherToTheirPartWhileTrading(final int firms) {
        LongStream.rangeClosed(1, firms).forEach(firm -> add(firm, "heavy"));
        final int tasks = 10_000;
        for (int i = 0; i < tasks; i++) {
            final FairQueue.Turn<String> turn = nextTurn();
            end(turn, 5 * MS, true);
            add(turn.owner().firm(), "heavy");
        }

        assertThat(5.0 * MS * tasks / nowNs).isCloseTo(PART, within(PART / 4));
    }

    @Test
    void shouldMakeNobodyRestWithoutTrading() {
        for (int i = 0; i < 100; i++) {
            add(1, "heavy");
            run(100 * MS, false);
        }

        assertThat(nowNs).isEqualTo(100 * 100 * MS);
    }

    @Test
    void shouldLimitTheRestAfterAStallAndSpareOtherLanes() {
        add(1, "stalled");
        run(60_000 * MS, true);
        add(1, "read");
        queue.add(new FairQueue.Owner(1, Lane.LOOKUPS), "lookup", nowNs);

        assertThat(startAll()).extracting(FairQueue.Turn::task).containsExactly("lookup");
        assertThat(queue.restNs(nowNs)).isEqualTo(FairQueue.MAX_REST_NS);
    }

    @Test
    void shouldNeverMakeTheGatewayRest() {
        final FairQueue.Owner gateway = new FairQueue.Owner(-1, Lane.GATEWAY);
        queue.add(gateway, "first", nowNs);
        queue.add(gateway, "second", nowNs);
        run(1_000 * MS, true);

        assertThat(startAll()).hasSize(1);
    }

    private void add(final long firm, final String task) {
        queue.add(new FairQueue.Owner(firm, Lane.READS), task, nowNs);
    }

    private List<FairQueue.Turn<String>> startAll() {
        final List<FairQueue.Turn<String>> turns = new ArrayList<>();
        for (FairQueue.Turn<String> turn = queue.poll(nowNs); turn != null; turn = queue.poll(nowNs)) {
            turns.add(turn);
        }
        return turns;
    }

    private FairQueue.Turn<String> nextTurn() {
        final FairQueue.Turn<String> turn = queue.poll(nowNs);
        if (turn != null) {
            return turn;
        }
        nowNs += queue.restNs(nowNs);
        return queue.poll(nowNs);
    }

    private String run(final long durationNs, final boolean isTrading) {
        final FairQueue.Turn<String> turn = nextTurn();
        end(turn, durationNs, isTrading);
        return turn.task();
    }

    private void end(final FairQueue.Turn<String> turn, final long durationNs, final boolean isTrading) {
        nowNs += durationNs;
        queue.onDone(turn.owner(), nowNs - durationNs, nowNs, isTrading);
    }
}
