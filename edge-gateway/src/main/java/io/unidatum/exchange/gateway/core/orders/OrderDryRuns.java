package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.OrderVerdict;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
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
        return verdict(
                        caller,
                        header -> exits.isEmpty()
                                ? EncodedCommand.newOrder(header, order)
                                : EncodedCommand.list(header, new OrderListRequest(ListType.BRACKET, "", all)),
                        view -> estimate(view, caller, order, null)
                                .withExits(exits)
                                .verdict())
                .thenApply(OrderDryRuns::requireAccepted)
                .thenCompose(verdict -> readModel.query(
                        caller.account(), verdict.lastSequence(), OrderEntry.VIEW_WAIT, view -> new OrderPreview(
                                        order, verdict, view, caller.account())
                                .outcome()));
    }

    /**
     * Validates a replacement order. The check passes if the old order is not open, because the subsequent cancel
     * reports that error.
     */
    CompletableFuture<Void> checkReplacement(final Caller caller, final OrderRef old, final OrderSpec order) {
        return verdict(
                        caller,
                        header -> EncodedCommand.replace(header, new Cancellation(old, OrderStatus.NULL_VAL), order),
                        view -> estimateReplacement(view, caller, old, order))
                .thenAccept(verdict -> {
                    if (verdict.rejectReason() != RejectReason.UNKNOWN_ORDER) {
                        requireAccepted(verdict);
                    }
                });
    }

    /**
     * Requests the engine's verdict, and falls back to local checks if the leader predates TestOrder and rejects it as
     * malformed. This can happen because gateways are upgraded before nodes.
     */
    private CompletableFuture<OrderVerdict> verdict(
            final Caller caller,
            final Function<EncodedCommand.Header, EncodedCommand> command,
            final Function<ExchangeView, OrderVerdict> estimate) {
        return sender.test(caller, command)
                .thenCompose(verdict -> verdict.rejectReason() == RejectReason.MALFORMED && !sender.supportsReplace()
                        ? readModel.query(caller.account(), 0, OrderEntry.VIEW_WAIT, estimate)
                        : CompletableFuture.completedFuture(verdict));
    }

    private OrderVerdict estimateReplacement(
            final ExchangeView view, final Caller caller, final OrderRef old, final OrderSpec order) {
        final OrderView known =
                old.orderId() != 0 ? view.order(old.orderId()) : view.order(caller.account(), old.clientOrderId());
        if (known != null
                && known.isOpen()
                && known.account() == caller.account()
                && known.instrumentId() == order.instrumentId()) {
            return estimate(view, caller, order, known).verdict();
        }
        estimate(view, caller, order, null).checkValues();
        return OrderVerdict.rejected(RejectReason.UNKNOWN_ORDER);
    }

    private LegacyOrderChecks estimate(
            final ExchangeView view, final Caller caller, final OrderSpec order, final OrderView replaced) {
        return new LegacyOrderChecks(order, view, caller.account(), sender.clusterTimeNs(), replaced)
                .sentWith(caller.apiKeyId());
    }

    private static OrderVerdict requireAccepted(final OrderVerdict verdict) {
        if (verdict.rejectReason() != RejectReason.NONE) {
            throw RejectTable.of(verdict.rejectReason()).exception();
        }
        return verdict;
    }
}
