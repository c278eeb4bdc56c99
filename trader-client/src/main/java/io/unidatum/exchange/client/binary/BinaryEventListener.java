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
 * Receives session changes and the account's private events, in journal order. Callbacks run on the client's reader
 * thread and must not block or throw. Arguments are valid only during the call.
 *
 * <p>Delivery is at least once: events after the last {@link #onEventsThrough} are redelivered after a reconnect. Each
 * event carries its global sequence.
 */
public interface BinaryEventListener {
    /**
     * Called after every successful logon.
     *
     * @param gateway the connected gateway.
     * @param accepted the gateway's response.
     */
    default void onLoggedOn(final GatewayAddress gateway, final LogonAcceptedDecoder accepted) {}

    /**
     * Called when the connection is lost. The client keeps reconnecting until it is closed.
     *
     * @param reason a human-readable description.
     */
    default void onDisconnected(final String reason) {}

    /**
     * Called whenever the event stream starts or restarts.
     *
     * @param kind if SNAPSHOT, discard all known orders and balances, because the full state follows.
     * @param sequence the sequence after which the stream starts, or at which the snapshot was taken.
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
     * Funds were moved within the firm; {@link #onBalance} precedes this call.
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
     * All events up to and including a sequence have been delivered.
     *
     * @param sequence the global sequence.
     */
    default void onEventsThrough(final long sequence) {}
}
