package io.unidatum.exchange.client.view;

/**
 * Is told of what the journal changed, on the view's thread, after the view has changed. Not called for what comes with
 * a state image. Must not call the view's reader.
 */
public interface ExchangeViewListener {
    /** An order was accepted, triggered, filled, amended, reduced or closed. */
    default void onOrder(final OrderView order) {}

    /** An order has a new fill; {@link #onOrder} follows. */
    default void onFill(final OrderView order, final FillView fill) {}

    /**
     * The exchange took open quantity off an order that stays open; {@link #onOrder} follows.
     *
     * @param quantity that was taken off, in units of 10<sup>-8</sup> base.
     */
    default void onReduced(final OrderView order, final long quantity) {}

    /** A balance changed. The fee account's too. */
    default void onBalance(final BalanceView balance) {}

    /** A deposit was credited; {@link #onBalance} came before. */
    default void onDeposit(final DepositView deposit) {}

    /** A withdrawal was asked for, or has ended; {@link #onBalance} came before. */
    default void onWithdrawal(final WithdrawalView withdrawal) {}

    /** An account was created, or its status, tier or limits changed. */
    default void onAccount(final AccountView account) {}

    /** One side of a transfer, the debit first; {@link #onBalance} came before. */
    default void onTransfer(final TransferView transfer) {}

    /** A sub-account was renamed, or created: then {@link #onAccount} came before. */
    default void onSubAccount(final AccountView subAccount) {}

    /** A market-maker protection was set, or has fired: then the cancels of its quotes follow. */
    default void onProtection(final ProtectionView protection) {}

    /** An account's dead-man timer was set or switched off, or has run out. */
    default void onDeadManTimer(final AccountView account) {}

    /** A logical connection was opened, taken over, lost or closed. */
    default void onConnection(final ConnectionView connection) {}

    /** An API key was created or changed. */
    default void onApiKey(final ApiKeyView apiKey) {}

    /** An instrument was created, or its status or rules changed. */
    default void onInstrument(final InstrumentView instrument) {}

    /**
     * Everything up to this sequence is in the view.
     *
     * @param lastSequence of a journal frame's last event.
     * @param lastOfCommand true if the command that caused it has no further events.
     */
    default void onFrameEnd(final long lastSequence, final boolean lastOfCommand) {}

    /** The exchange was restored or taken over here, and skips the sequences that lost events may have had. */
    default void onGap(final long nextSequence) {}
}
