package io.unidatum.exchange.drills.history;

/**
 * A request and its outcome.
 *
 * @param id the position in send order, starting at 1.
 * @param client the sender, one of the account's clients.
 * @param gateway the target gateway and its incarnation, such as {@code gateway-1#2} after one restart. A gateway's
 *     read guarantees do not survive a restart.
 * @param invokedNs the send time, from {@link System#nanoTime()}.
 * @param completedNs the response time, or {@link Long#MAX_VALUE} if the outcome is unknown.
 * @param sentAtMs the send time in epoch milliseconds.
 * @param code the reason for a rejection or an unknown outcome; empty if acknowledged.
 * @param response the response; null unless acknowledged.
 */
public record Operation(
        long id,
        String client,
        String gateway,
        long account,
        RecordedRequest request,
        long invokedNs,
        long completedNs,
        long sentAtMs,
        Outcome outcome,
        String code,
        RecordedResponse response) {

    public Kind kind() {
        return request.kind();
    }

    public boolean isOk() {
        return outcome == Outcome.OK;
    }

    public boolean isAcknowledgedWrite() {
        return isOk() && !kind().isRead();
    }

    /** Returns a one-line description that identifies the operation. */
    public String describe() {
        final StringBuilder text = new StringBuilder()
                .append(kind())
                .append(" #")
                .append(id)
                .append(" of ")
                .append(client)
                .append(" for account ")
                .append(account)
                .append(" by ")
                .append(gateway);
        if (request.orderId() != 0) {
            text.append(", order ").append(request.orderId());
        }
        if (!request.clientOrderId().isEmpty()) {
            text.append(", client order id ").append(request.clientOrderId());
        }
        if (isOk()) {
            text.append(", acknowledged with sequence ").append(response.sequence());
        } else {
            text.append(", ").append(outcome).append(' ').append(code);
        }
        return text.toString();
    }
}
