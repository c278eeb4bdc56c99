package io.unidatum.exchange.protocol;

/** The actors in a command's header that are not API keys. The id of a key is positive. */
public final class Actors {
    /** A firm's back end. */
    public static final long BACK_END = -1;

    private Actors() {}
}
