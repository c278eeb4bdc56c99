package io.unidatum.exchange.gateway.protocol.fix.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OpenRequestsTest {
    @Test
    void shouldRequestAgainFromTheFirstOpenRequestAndSkipSettledOnes() {
        final OpenRequests before = new OpenRequests("", 5);
        before.markPending(5);
        before.markPending(6);
        before.markPending(7);
        before.known(9);
        before.settle(6);
        assertThat(before).hasToString("5,7");

        final OpenRequests after = new OpenRequests(before.toString(), before.known());
        assertThat(after.first()).isEqualTo(5);
        assertThat(after.isSettled(5)).isFalse();
        assertThat(after.isSettled(6)).isTrue();
        assertThat(after.isSettled(7)).isFalse();
        assertThat(after.isSettled(8)).isTrue();
        assertThat(after.isSettled(9)).isFalse();
    }

    @Test
    void shouldForgetRequestsThatTheClientDoesNotResend() {
        final OpenRequests requests = new OpenRequests("5,7", 9);
        requests.markPending(5);
        requests.caughtUp();
        assertThat(requests).hasToString("5");
        requests.settle(5);
        assertThat(requests.first()).isEqualTo(9);
    }

    @Test
    void shouldStartOverAfterAReset() {
        final OpenRequests requests = new OpenRequests("5,7", 9);
        requests.reset();
        assertThat(requests.first()).isEqualTo(1);
        assertThat(requests).hasToString("");
    }
}
