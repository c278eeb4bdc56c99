package io.unidatum.exchange.book;

/**
 * The parameters of a new order for {@link OrderBook#submit}. Instances are reusable: {@link #limit} and
 * {@link #market} reset every field. The book validates the terms on submission.
 */
public final class OrderTerms {
    long orderId;
    BookSide side;
    long price;
    long quantity;
    boolean market;
    TimeInForce timeInForce;
    long owner;
    Prevention prevention;
    boolean postOnly;
    long display;

    /**
     * Resets the terms to a plain GTC limit order with no owner and {@link Prevention#CANCEL_NEWEST}.
     *
     * @param newOrderId the caller's id.
     * @param bookSide of the book.
     * @param limitPrice the worst price it may trade at.
     * @param orderQuantity to trade.
     * @return this.
     */
    public OrderTerms limit(
            final long newOrderId, final BookSide bookSide, final long limitPrice, final long orderQuantity) {
        orderId = newOrderId;
        side = bookSide;
        price = limitPrice;
        quantity = orderQuantity;
        market = false;
        timeInForce = TimeInForce.GTC;
        owner = 0;
        prevention = Prevention.CANCEL_NEWEST;
        postOnly = false;
        display = 0;
        return this;
    }

    /**
     * Resets the terms to a market order, which trades up to its protection price and never rests.
     *
     * @param newOrderId the caller's id.
     * @param bookSide of the book.
     * @param protectionPrice the worst price it may trade at.
     * @param orderQuantity to trade.
     * @return this.
     */
    public OrderTerms market(
            final long newOrderId, final BookSide bookSide, final long protectionPrice, final long orderQuantity) {
        limit(newOrderId, bookSide, protectionPrice, orderQuantity);
        market = true;
        timeInForce = TimeInForce.IOC;
        return this;
    }

    /**
     * Sets the time in force. A market order must be IOC or FOK.
     *
     * @param newTimeInForce of the order.
     * @return this.
     */
    public OrderTerms timeInForce(final TimeInForce newTimeInForce) {
        timeInForce = newTimeInForce;
        return this;
    }

    /**
     * Sets the owner. Orders with the same owner do not trade with each other.
     *
     * @param ownerTag an opaque tag; 0 for no owner.
     * @return this.
     */
    public OrderTerms owner(final long ownerTag) {
        owner = ownerTag;
        return this;
    }

    /**
     * Sets the self-trade prevention mode.
     *
     * @param newPrevention the mode that applies when this order is the taker.
     * @return this.
     */
    public OrderTerms prevention(final Prevention newPrevention) {
        prevention = newPrevention;
        return this;
    }

    /** Makes the order post-only: it is rejected if it would trade immediately. Requires GTC. */
    public OrderTerms postOnly() {
        postOnly = true;
        return this;
    }

    /**
     * Makes the order an iceberg, which displays one slice at a time. When a slice is filled, the next joins the back
     * of the queue. Requires GTC.
     *
     * @param displayQuantity the slice size, at most the order quantity; 0 displays the whole order.
     * @return this.
     */
    public OrderTerms display(final long displayQuantity) {
        display = displayQuantity;
        return this;
    }
}
