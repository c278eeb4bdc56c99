package io.unidatum.exchange.drills.history;

/**
 * One request and what became of it.
 *
 * @param id in the order of sending, from 1.
 * @param client that sent it; one of several that act for the account.
 * @param gateway that it was sent to, and which life of it: {@code gateway-1#2} once it has been started again, for a
 *     process's promises die with it.
 * @param invokedNs when it was sent, {@link System#nanoTime()} of this process.
 * @param completedNs when the answer was there; {@link Long#MAX_VALUE} if none came.
 * @param sentAtMs when it was sent, milliseconds since 1970.
 * @param code why it was refused, or is unknown; empty if it was acknowledged.
 * @param answer what the client was told; null unless it was acknowledged.
 */
public record Operation(
        long id,
        String client,
        String gateway,
        long account,
        Request request,
        long invokedNs,
        long completedNs,
        long sentAtMs,
        Outcome outcome,
        String code,
        Answer answer) {

    public Kind kind() {
        return request.kind();
    }

    public boolean isOk() {
        return outcome == Outcome.OK;
    }

    /** Whether it asked for a change and was told that the change was made. */
    public boolean isAcknowledgedWrite() {
        return isOk() && !kind().isRead();
    }

    /** One line with what a person needs to find it. */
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
            text.append(", acknowledged with sequence ").append(answer.sequence());
        } else {
            text.append(", ").append(outcome).append(' ').append(code);
        }
        return text.toString();
    }
}
