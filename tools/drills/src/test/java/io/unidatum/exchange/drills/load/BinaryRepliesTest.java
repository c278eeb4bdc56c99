package io.unidatum.exchange.drills.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.binary.BinaryFailure;
import io.unidatum.exchange.drills.history.RecordedRequest;
import io.unidatum.exchange.sbe.session.RejectCode;
import org.junit.jupiter.api.Test;

/** A revoked command is not the exchange's failure, but only if the load itself has undone it. */
class BinaryRepliesTest {
    private static final long ACCOUNT = 1001;
    private static final long TIMEOUT_NS = 1_000;
    private static final String REVOKED = "REJECTED binary REVOKED";
    private static final String REFUSED = "REFUSED binary NO_EFFECT";

    private long nowNs;
    private final BinaryReplies replies = new BinaryReplies(TIMEOUT_NS, () -> nowNs);

    @Test
    void shouldCountAnOrderAsRevokedByTheCancelOfItsClientOrderId() {
        assertThat(withoutEffect(cancelledOrder("a"))).isEqualTo(REVOKED);
    }

    @Test
    void shouldCountAnAmendmentAsRevokedByTheNext() {
        final BinaryReplies.Outcome first = send(ACCOUNT, RecordedRequest.amend("", 17, 100, 0));
        final BinaryReplies.Outcome second = send(ACCOUNT, RecordedRequest.amend("", 17, 101, 0));

        assertThat(withoutEffect(first)).isEqualTo(REVOKED);
        assertThat(withoutEffect(second)).isEqualTo(REFUSED);
    }

    @Test
    void shouldCountAnOrderThatNothingHasUndoneAsRefused() {
        final BinaryReplies.Outcome order = order("a");
        send(ACCOUNT, RecordedRequest.cancel("", "b"));
        send(ACCOUNT, RecordedRequest.cancel("", 17));
        send(ACCOUNT + 1, RecordedRequest.cancel("", "a"));

        assertThat(withoutEffect(order)).isEqualTo(REFUSED);
    }

    @Test
    void shouldNotExcuseARejectADoubtOrATimeoutOfAnUndoneOrder() {
        assertThat(fail(cancelledOrder("a"), BinaryFailure.NO_EFFECT, RejectCode.OVERLOADED))
                .isEqualTo("REFUSED binary OVERLOADED");
        assertThat(fail(cancelledOrder("b"), BinaryFailure.IN_DOUBT, RejectCode.NULL_VAL))
                .isEqualTo("IN_DOUBT binary IN_DOUBT");

        final BinaryReplies.Outcome expired = cancelledOrder("c");
        nowNs += TIMEOUT_NS;
        assertThat(withoutEffect(expired)).isEqualTo(REFUSED);
    }

    private BinaryReplies.Outcome cancelledOrder(final String clientOrderId) {
        final BinaryReplies.Outcome order = order(clientOrderId);
        send(ACCOUNT, RecordedRequest.cancel("", clientOrderId));
        return order;
    }

    private BinaryReplies.Outcome order(final String clientOrderId) {
        return send(ACCOUNT, RecordedRequest.limit("", clientOrderId, "DEC/USD", "buy", "GTC", 100, 1));
    }

    private BinaryReplies.Outcome send(final long account, final RecordedRequest request) {
        return replies.expect(new LoadCall(account, 0, "", request, null));
    }

    private static String withoutEffect(final BinaryReplies.Outcome outcome) {
        return fail(outcome, BinaryFailure.NO_EFFECT, RejectCode.NULL_VAL);
    }

    private static String fail(
            final BinaryReplies.Outcome outcome, final BinaryFailure failure, final RejectCode code) {
        outcome.onFailure(failure, code);
        final AttemptResult reply = outcome.reply.join();
        return reply.result() + " " + reply.code();
    }
}
