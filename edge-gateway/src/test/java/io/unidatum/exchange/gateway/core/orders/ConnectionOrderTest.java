package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConnectionOrderTest {
    private static final long MASTER = 1001;
    private static final long SUB_ACCOUNT = 2001;

    private final long nowMs = System.currentTimeMillis();
    private final RequestTime old = RequestTime.ofClient(nowMs - 300_000, RequestTime.DEFAULT_WINDOW_MS);
    private final ConnectionOrder order = new ConnectionOrder(account -> account == SUB_ACCOUNT ? MASTER : account);

    @Test
    void shouldMakeCancelsAsNewAsTheFirmsEarlierRequestsButProlongNoOrder() {
        order.onRequest(SUB_ACCOUNT, RequestTime.ofClient(nowMs, RequestTime.DEFAULT_WINDOW_MS));

        final RequestTime next = order.onRequest(MASTER, old);

        assertThat(next.cancelMs()).isEqualTo(nowMs);
        assertThat(next.isLate(nowMs)).isTrue();
    }

    @Test
    void shouldNotLetAStrangerRenewACapturedCancel() {
        order.onRequest(1002, RequestTime.ofClient(nowMs, RequestTime.DEFAULT_WINDOW_MS));

        assertThat(order.onRequest(MASTER, old)).isEqualTo(old);
    }

    @Test
    void shouldCarryNoFutureTimeOver() {
        order.onRequest(MASTER, RequestTime.ofClient(nowMs + 3_600_000, RequestTime.DEFAULT_WINDOW_MS));

        assertThat(order.onRequest(MASTER, old).cancelMs()).isBetween(nowMs, System.currentTimeMillis());
    }
}
