package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.math.BigInteger;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Sizes market sells that specify an amount of the quote asset. The cluster supports only buys by amount, so the
 * gateway computes the quantity that would yield the amount on its own copy of the book, before fees. Thread safe.
 */
public final class SaleByAmount {
    private final ReadModel readModel;

    public SaleByAmount(final ReadModel readModel) {
        this.readModel = readModel;
    }

    /**
     * Computes the quantity of a sale by amount, in whole lots.
     *
     * @param order any order; other kinds are returned unchanged.
     * @return the order to send; fails with an {@link io.unidatum.exchange.gateway.api.ApiException} if the amount is
     *     less than one lot or there are no bids.
     */
    public CompletableFuture<OrderSpec> sized(final long account, final OrderSpec order) {
        if (order.side() != Side.SELL || order.quoteAmount() == 0) {
            return CompletableFuture.completedFuture(order);
        }
        return readModel.query(account, 0, OrderEntry.VIEW_WAIT, view -> {
            final long quantity = new Count(view, order, account).quantity();
            // A market order never stays open, so the terms that say for how long are ignored.
            return order.toBuilder()
                    .quantity(quantity)
                    .quoteAmount(0)
                    .expireTime(0)
                    .persistent(false)
                    .keepOnDisconnect(false)
                    .build();
        });
    }

    /** Walks the bids from the best price downwards. Confined to the read model's thread. */
    private static final class Count {
        private final InstrumentView instrument;
        private final Set<Long> firm;
        private final long maxLots;
        private BigInteger rest;
        private long bestPrice;
        private long lots;
        private int orders;

        Count(final ExchangeView view, final OrderSpec order, final long account) {
            this.instrument = view.instrument(order.instrumentId());
            this.firm = ReadModel.requireAccount(view, account)
                    .firm()
                    .map(AccountView::account)
                    .collect(Collectors.toSet());
            this.maxLots = instrument.maxOrderQuantity() / instrument.lotSize();
            this.rest = BigInteger.valueOf(order.quoteAmount());
        }

        long quantity() {
            instrument.resting().visit(Side.BUY, this::sellTo);
            if (bestPrice == 0) {
                throw RejectTable.of(RejectReason.NO_LIQUIDITY).exception();
            }
            // New bids, or bids beyond those searched, may absorb the remainder. Size it at the best price, so that the
            // sale does not exceed the amount.
            lots = Math.min(maxLots, lots + lotsFor(bestPrice));
            if (lots == 0) {
                throw RejectTable.of(RejectReason.INVALID_QUOTE_AMOUNT).exception();
            }
            return lots * instrument.lotSize();
        }

        private boolean sellTo(final OrderView bid) {
            if (firm.contains(bid.account())) {
                return true;
            }
            bestPrice = bestPrice == 0 ? bid.price() : bestPrice;
            final BigInteger band = OrderPreview.share(BigInteger.valueOf(bestPrice), instrument.protectionBand());
            if (bestPrice - bid.price() > band.longValue()) {
                // The order cannot trade with this bid, and its low price would inflate the quantity.
                return false;
            }
            final long offered = bid.leaves() / instrument.lotSize();
            final long sold = Math.min(offered, lotsFor(bid.price()));
            lots += sold;
            rest = rest.subtract(PreviewFill.value(bid.price(), sold * instrument.lotSize()));
            return sold == offered && lots < maxLots && ++orders < ProtocolLimits.MAX_ORDERS_SEARCHED;
        }

        private long lotsFor(final long price) {
            return rest.divide(PreviewFill.value(price, instrument.lotSize()))
                    .min(BigInteger.valueOf(maxLots))
                    .longValue();
        }
    }
}
