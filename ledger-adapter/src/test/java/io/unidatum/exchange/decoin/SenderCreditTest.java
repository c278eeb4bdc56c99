package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A renewal in the background must never let a sender spend more than it has, which would jam the node. */
class SenderCreditTest {
    private static final long RENEWED_MS = SenderCredit.VALID_MS / 2 + 1;
    private static final long EXPIRED_MS = SenderCredit.VALID_MS + 1;

    private final SenderCredit credit = new SenderCredit();
    private final CompletableFuture<Long> response = new CompletableFuture<>();

    @BeforeEach
    void renew() {
        assertThat(credit.needsRenewal(0)).isFalse();
        credit.set(100, 0);
        credit.spend(10);
        assertThat(credit.needsRenewal(RENEWED_MS - 1)).isFalse();
        assertThat(credit.needsRenewal(RENEWED_MS)).isTrue();
        credit.renew(response, RENEWED_MS);
    }

    @Test
    void shouldDeductSpendingWhileTheQueryWasInFlight() {
        assertThat(credit.covers(90, RENEWED_MS)).isTrue();
        credit.spend(30);
        response.complete(90L);

        assertThat(credit.covers(60, EXPIRED_MS)).isTrue();
        assertThat(credit.covers(61, EXPIRED_MS)).isFalse();
    }

    @Test
    void shouldCountTheAgeOfABalanceFromItsQuery() {
        response.complete(90L);
        assertThat(credit.covers(1, RENEWED_MS + EXPIRED_MS)).isFalse();
    }

    @Test
    void shouldExpireIfTheQueryFails() {
        response.completeExceptionally(new IOException());
        assertThat(credit.covers(1, EXPIRED_MS)).isFalse();
    }

    @Test
    void shouldIgnoreAQueryFromBeforeAPostInDoubt() {
        credit.forget();
        response.complete(90L);
        assertThat(credit.covers(1, RENEWED_MS)).isFalse();
    }
}
