package io.unidatum.exchange.book;

/** Self-trade prevention modes. The taker's mode applies when two orders with the same owner would trade. */
public enum Prevention {
    /** The taker's remainder is cancelled. */
    CANCEL_NEWEST,
    /** The maker is cancelled, and the taker continues matching. */
    CANCEL_OLDEST,
    /** Both the maker and the taker's remainder are cancelled. */
    CANCEL_BOTH,
    /** Both orders are reduced by the smaller open quantity and closed at 0. Any taker remainder continues matching. */
    DECREMENT_AND_CANCEL
}
