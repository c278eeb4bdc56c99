package io.unidatum.exchange.gateway.protocol.fix.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class WriteCollectorTest {
    private static final String REPORT = "8=FIX.4.4\u000135=8\u0001";

    private final Queue<Runnable> loop = new ArrayDeque<>();
    private final List<List<SessionWrite>> passedOn = new ArrayList<>();
    private final WriteCollector collector = new WriteCollector(loop::add, passedOn::add);
    private final SessionStore maker = new SessionStore(null, SessionState.NEW, collector::onChanged);
    private final SessionStore taker = new SessionStore(null, SessionState.NEW, collector::onChanged);

    @Test
    void shouldPassOnTheReportsOfOnePassTogetherWithOneStateForEachSession() {
        taker.requests().markPending(1);
        taker.incrNextTargetMsgSeqNum();
        taker.note("order 7", "a");
        report(taker, 10);
        report(maker, 11);
        taker.requests().settle(1);
        report(taker, 12);
        assertThat(passedOn).isEmpty();

        runLoop();

        assertThat(passedOn).containsExactly(List.of(taker.last(), maker.last()));
        assertThat(taker.last().state()).isEqualTo(new SessionState(0, 0, 1, 3, 2, "", 12, Map.of("order 7", "a")));
        assertThat(taker.last().messages()).containsExactly(content(1, 1), content(1, 2));
    }

    @Test
    void shouldLeaveAWriteAloneOnceItIsPassedOn() {
        report(taker, 10);
        final SessionWrite first = taker.last();
        runLoop();

        taker.note("order 7", "a");
        report(taker, 11);
        taker.reset();
        report(taker, 12);
        runLoop();

        assertThat(first.state()).isEqualTo(new SessionState(0, 0, 1, 2, 1, "", 10, Map.of()));
        assertThat(first.messages()).containsExactly(content(1, 1));
        assertThat(taker.last().messages()).containsExactly(content(1, 2), content(2, 1));
    }

    @Test
    void shouldSplitTheReportsOfALongTask() {
        for (int i = 0; i <= WriteCollector.MAX_CHANGES; i++) {
            report(taker, i);
        }
        runLoop();

        assertThat(passedOn)
                .extracting(writes -> writes.get(0).messages().size())
                .containsExactly(WriteCollector.MAX_CHANGES, 1);
    }

    private static void report(final SessionStore store, final long position) {
        store.position(position);
        store.set(store.getNextSenderMsgSeqNum(), REPORT);
        store.incrNextSenderMsgSeqNum();
    }

    private static SessionWrite.Content content(final int epoch, final int sequence) {
        return new SessionWrite.Content(epoch, sequence, REPORT);
    }

    private void runLoop() {
        while (!loop.isEmpty()) {
            loop.remove().run();
        }
    }
}
