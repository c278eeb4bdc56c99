package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.core.share.LargeAnswers;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import quickfix.Message;
import quickfix.field.LastRptRequested;
import quickfix.field.MassStatusReqID;
import quickfix.field.TotNumReports;

/**
 * The reports for one OrderMassStatusRequest. Only the session's event loop can number and send them, and it carries
 * the orders of other sessions too. A long list is therefore sent in slices, each in the firm's turn. Confined to that
 * event loop.
 */
final class MassStatus {
    static final int SLICE = 32;

    /** The orders that have been reported since the list was requested. A status must not take such a report back. */
    private final Map<Long, OrderRecord> reported = new HashMap<>();

    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final OrderSession session;
    private final LargeAnswers answers;
    private final int number;
    private final String request;
    private List<OrderRecord> orders;
    private int sent;

    MassStatus(final OrderSession session, final LargeAnswers answers, final int number, final String request) {
        this.session = session;
        this.answers = answers;
        this.number = number;
        this.request = request;
    }

    /** Completes on the event loop when the request has been answered. */
    CompletableFuture<Void> done() {
        return done;
    }

    void onReported(final OrderRecord order) {
        reported.put(order.orderId(), order);
    }

    /** Responds with one message instead of a list. */
    void respond(final Message response) {
        session.respond(number, response);
        done.complete(null);
    }

    /** Starts to send a list that is not empty. */
    void send(final List<OrderRecord> found) {
        orders = found;
        sendSlice();
    }

    Message counted(final Message report, final int total, final int place) {
        report.setString(MassStatusReqID.FIELD, request);
        report.setInt(TotNumReports.FIELD, total);
        report.setBoolean(LastRptRequested.FIELD, place == total);
        return report;
    }

    private void sendSlice() {
        final int end = Math.min(sent + SLICE, orders.size());
        while (sent < end) {
            final OrderRecord order = latest(orders.get(sent++));
            final Message report = counted(session.statusOf(order), orders.size(), sent);
            if (sent == orders.size()) {
                respond(report);
                return;
            }
            session.client().send(report, 0);
        }
        answers.partInTurn(session.client().caller().account(), this::sendSliceOnLoop);
    }

    private CompletableFuture<Void> sendSliceOnLoop() {
        final CompletableFuture<Void> turn = new CompletableFuture<>();
        session.client().execute(this::sendSlice);
        // A closed session drops the slice, but must not keep the turn.
        session.client().executeAlways(() -> turn.complete(null));
        return turn;
    }

    private OrderRecord latest(final OrderRecord listed) {
        final OrderRecord later = reported.get(listed.orderId());
        return later != null && later.sequence() > listed.sequence() ? later : listed;
    }
}
