package io.unidatum.exchange.protocol;

/**
 * An order's optional terms. Prices, quantities and amounts are in units of 10<sup>-8</sup>; 0 means not set.
 *
 * @param stopPrice the trigger price; that of a trailing stop moves until the order is triggered or closed.
 * @param expireTime cluster time in ns.
 * @param quoteAmount the maximum that a market buy may spend.
 * @param trailingRate a trailing stop's distance in parts per million.
 * @param linkedOrderId the other leg of an OCO pair.
 * @deprecated Use {@link OrderSpec}. Kept for programs compiled against earlier releases.
 */
@Deprecated
public record SpecialTerms(
        long stopPrice,
        long displayQuantity,
        long expireTime,
        long quoteAmount,
        long trailingOffset,
        int trailingRate,
        long linkedOrderId,
        OrderListing list) {
    /** Clients give a trailing rate in basis points. */
    public static final int PPM_PER_BIP = OrderSpec.PPM_PER_BIP;

    /** The terms of an order with no optional fields set. */
    public static final SpecialTerms NONE = new SpecialTerms(0, 0, 0, 0, 0, 0, 0);

    /** Creates the terms of an order that is not in a list. */
    public SpecialTerms(
            final long stopPrice,
            final long displayQuantity,
            final long expireTime,
            final long quoteAmount,
            final long trailingOffset,
            final int trailingRate,
            final long linkedOrderId) {
        this(
                stopPrice,
                displayQuantity,
                expireTime,
                quoteAmount,
                trailingOffset,
                trailingRate,
                linkedOrderId,
                OrderListing.NONE);
    }

    /** Returns a copy that belongs to the given list. */
    public SpecialTerms in(final OrderListing newList) {
        return new SpecialTerms(
                stopPrice,
                displayQuantity,
                expireTime,
                quoteAmount,
                trailingOffset,
                trailingRate,
                linkedOrderId,
                newList);
    }

    /**
     * Whether the order is the stop leg of an OCO pair. The first leg holds the funds for both legs, and the pair is
     * counted as one order.
     */
    public boolean isSecondLeg(final long orderId) {
        return OrderSpec.builder().linkedOrderId(linkedOrderId).build().isSecondLeg(orderId);
    }

    /** Returns a copy with a different stop price. */
    public SpecialTerms withStopPrice(final long newStopPrice) {
        return new SpecialTerms(
                newStopPrice,
                displayQuantity,
                expireTime,
                quoteAmount,
                trailingOffset,
                trailingRate,
                linkedOrderId,
                list);
    }

    /** The trailing rate in whole basis points. */
    public int trailingBips() {
        return trailingRate / PPM_PER_BIP;
    }

    /**
     * Returns the list of the order with these terms, synthesising one for a plain OCO pair. Its id is 0 if there is
     * none.
     */
    public OrderListing listOf(final long orderId) {
        return OrderSpec.builder()
                .linkedOrderId(linkedOrderId)
                .list(list)
                .build()
                .listOf(orderId);
    }
}
