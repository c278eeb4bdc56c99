package io.unidatum.exchange.gateway.core.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class CatchUpBufferTest {
    private static final AccountChange DEPOSIT =
            new Funding(Funding.Kind.DEPOSIT, 1001, "1", "USD", 1, 0, "", "", 1, 1);

    @Test
    void shouldShareOneBudgetAndLeaveEachFollowerSomeRoom() {
        final Semaphore room = new Semaphore(10);
        final CatchUpBuffer stalled = new CatchUpBuffer(room);
        final CatchUpBuffer other = new CatchUpBuffer(room);

        assertThat(stalled.offer(changes(CatchUpBuffer.OWN_CHANGES + 10))).isTrue();
        assertThat(other.offer(changes(CatchUpBuffer.OWN_CHANGES))).isTrue();
        assertThat(other.offer(changes(1))).isFalse();

        stalled.clear();
        assertThat(other.offer(changes(10))).isTrue();
        assertThat(other.drain()).hasSize(CatchUpBuffer.OWN_CHANGES + 10);
        assertThat(room.availablePermits()).isEqualTo(10);
    }

    private static List<AccountChange> changes(final int count) {
        return Collections.nCopies(count, DEPOSIT);
    }
}
