package io.unidatum.exchange.gateway.account;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.view.Fill;
import io.unidatum.exchange.gateway.view.OrderRecord;

/**
 * Follows accounts: an {@link AccountFeed} tells it what happens to them, in the journal's order, and of nothing else.
 * The end of a frame comes only if the command had something to do with one of them. On the view's thread; must not
 * block.
 */
public interface AccountListener {
    /**
     * The view was filled anew from an image.
     *
     * @param toldUntil sequence up to which everything was told; what happened from there to the image was not.
     */
    void onLoaded(long account, long toldUntil);

    /** An order was accepted, triggered, filled, amended, reduced or closed; its terms may come a moment later. */
    default void onOrder(final OrderRecord order) {}

    /** An order was filled; {@link #onOrder} follows. */
    default void onFill(final OrderRecord order, final Fill fill) {}

    /** The exchange took a quantity off an order; {@link #onOrder} follows. */
    default void onReduced(final OrderRecord order, final long quantity) {}

    /**
     * Something happened to an order: each thing once and whole, while {@link #onOrder} may have told it in parts.
     *
     * @param execution with the order as that left it.
     * @param latest the order as it is now: one that is new may have traded already.
     */
    default void onExecution(final Execution execution, final OrderRecord latest) {}

    default void onBalance(final Balance balance) {}

    /** Funds came or left, or a withdrawal was asked for or has failed; {@link #onBalance} came before. */
    default void onFunding(final Funding funding) {}

    /** The account was created, or its status, tier or limits changed. */
    default void onAccount(final AccountFacts account) {}

    /** A master account has a new sub-account, or has renamed one. */
    default void onSubAccount(final long subAccount) {}

    /** A market-maker protection, given as clients see it, was set or has fired. */
    default void onProtection(final long account, final ObjectNode protection) {}

    /** The account's dead-man timer was set or switched off, or has run out. */
    default void onDeadManTimer(final AccountFacts account) {}

    /** A logical connection, given as clients see it, was opened, taken over, lost or closed. */
    default void onConnection(final long account, final ObjectNode connection) {}

    /** The end of a journal frame; the command may go on in the next one. */
    default void onFrameEnd(final long lastSequence, final boolean lastOfCommand) {}
}
