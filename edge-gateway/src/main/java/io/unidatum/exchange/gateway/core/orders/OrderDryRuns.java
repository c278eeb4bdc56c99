package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.OrderVerdict;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Validates orders in the engine without placing them. If an order would be rejected, the returned future fails with
 * that error. Thread safe.
 */
record OrderDryRuns(CommandSender sender, ReadModel readModel) {
    /** Previews an order with its exits, and returns the REST response. */
    CompletableFuture<ObjectNode> preview(final Caller caller, final OrderSpec order, final List<OrderSpec> exits) {
        final List<OrderSpec> all =
                Stream.concat(Stream.of(order), exits.stream()).toList();
        return sender.test(
                        caller,
                        header -> exits.isEmpty()
                                ? EncodedCommand.newOrder(header, order)
                                : EncodedCommand.list(header, new OrderListRequest(ListType.BRACKET, "", all)))
                .thenApply(OrderDryRuns::requireAccepted)
                .thenCompose(verdict -> readModel.query(
                        caller.account(), verdict.lastSequence(), OrderEntry.VIEW_WAIT, view -> new OrderPreview(
                                        order, verdict, view, caller.account())
                                .outcome()));
    }

    private static OrderVerdict requireAccepted(final OrderVerdict verdict) {
        if (verdict.rejectReason() != RejectReason.NONE) {
            throw RejectTable.of(verdict.rejectReason()).exception();
        }
        return verdict;
    }
}
