package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.sbe.session.AccountUpdateDecoder;
import io.unidatum.exchange.sbe.session.BalanceUpdateDecoder;
import io.unidatum.exchange.sbe.session.FillDecoder;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.ProtectionUpdateDecoder;
import io.unidatum.exchange.sbe.session.StreamKind;
import io.unidatum.exchange.sbe.session.TransferUpdateDecoder;

/**
 * Hears of the session and of the account's private events, in the journal's order. Called on the client's reading
 * thread; must not block and must not throw. What is passed is valid during the call only.
 *
 * <p>Events come at least once: those after the last {@link #onEventsThrough} come again if the connection breaks
 * between; each carries its global sequence.
 */
public interface BinaryEventListener {
    /**
     * Logged on, the first time or again.
     *
     * @param gateway that answers.
     * @param accepted what it said.
     */
    default void onLoggedOn(final GatewayAddress gateway, final LogonAcceptedDecoder accepted) {}

    /**
     * The connection is gone; the client goes on trying unless it is closed.
     *
     * @param reason for people.
     */
    default void onDisconnected(final String reason) {}

    /**
     * The stream of events begins, the first time or again.
     *
     * @param kind SNAPSHOT: what is known of orders and balances is to be forgotten, all that is follows.
     * @param sequence that it begins after, or that the snapshot is as of.
     */
    default void onEventsStart(final StreamKind kind, final long sequence) {}

    /**
     * An order changed.
     *
     * @param order as it is after the event.
     */
    default void onOrder(final OrderUpdateDecoder order) {}

    /**
     * An order was filled; {@link #onOrder} follows.
     *
     * @param fill the fill.
     */
    default void onFill(final FillDecoder fill) {}

    /**
     * A balance changed.
     *
     * @param balance as it is after the event.
     */
    default void onBalance(final BalanceUpdateDecoder balance) {}

    /**
     * The account's status or limits changed.
     *
     * @param account as it is after the event.
     */
    default void onAccount(final AccountUpdateDecoder account) {}

    /**
     * Funds were moved within the firm; {@link #onBalance} came before.
     *
     * @param transfer this account's side of it.
     */
    default void onTransfer(final TransferUpdateDecoder transfer) {}

    /**
     * Market-maker protection was set, or has fired.
     *
     * @param protection as it is after the event.
     */
    default void onProtection(final ProtectionUpdateDecoder protection) {}

    /**
     * All events up to this sequence have come.
     *
     * @param sequence global.
     */
    default void onEventsThrough(final long sequence) {}
}
