package io.unidatum.exchange.gateway.core.account;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.OrderRecord;

/**
 * Receives the events of subscribed accounts from an {@link AccountFeed}, in journal order. The end of a command or
 * frame is reported only if it affected one of these accounts. Callbacks run on the read model's thread and must not
 * block.
 */
public interface AccountListener {
    /**
     * Called when the view has been loaded from a state image.
     *
     * @param deliveredUntil the last sequence delivered; events between it and the image were skipped.
     */
    void onLoaded(long account, long deliveredUntil);

    /**
     * Called when an order is accepted, triggered, filled, amended, reduced or closed. Special terms, such as the stop
     * price, may follow in a later call.
     */
    default void onOrder(final OrderRecord order) {}

    /** An order was filled; {@link #onOrder} follows. */
    default void onFill(final OrderRecord order, final Fill fill) {}

    /** The exchange reduced an order's quantity; {@link #onOrder} follows. */
    default void onReduced(final OrderRecord order, final long quantity) {}

    /**
     * Reports each change of an order once and in full, whereas {@link #onOrder} may report it in several steps.
     *
     * @param execution the change, with the order's state directly after it.
     * @param latest the order's current state; a new order may already have traded.
     */
    default void onExecution(final Execution execution, final OrderRecord latest) {}

    default void onBalance(final Balance balance) {}

    /** Reports a deposit, a transfer or a change of a withdrawal's state. Called after {@link #onBalance}. */
    default void onFunding(final Funding funding) {}

    /** The account was created, or its status, tier or limits changed. */
    default void onAccount(final AccountFacts account) {}

    /** A master account has a new sub-account, or has renamed one. */
    default void onSubAccount(final long subAccount) {}

    /** A market-maker protection was set or triggered. It is passed in its API JSON form. */
    default void onProtection(final long account, final ObjectNode protection) {}

    /** The account's dead-man timer was set, was disabled or expired. */
    default void onDeadManTimer(final AccountFacts account) {}

    /** A logical connection was opened, taken over, lost or closed. It is passed in its API JSON form. */
    default void onConnection(final long account, final ObjectNode connection) {}

    /** Marks the end of a command. */
    default void onCommandEnd() {}

    /**
     * Marks the end of a journal frame, which holds many commands or part of a large one. Pass on here what has been
     * collected: one handover to another thread then serves all of the frame's commands.
     */
    default void onFrameEnd() {}
}
