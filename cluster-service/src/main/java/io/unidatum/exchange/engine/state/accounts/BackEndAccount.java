package io.unidatum.exchange.engine.state.accounts;

/**
 * The state of an account that a firm's back end has opened.
 *
 * @param blockId the sequence of the event that has placed the back end's block; 0 if none is in force.
 * @param isOnlyBlock whether nothing else keeps the account from being active.
 */
public record BackEndAccount(long blockId, boolean isOnlyBlock) {
    public static final BackEndAccount UNBLOCKED = new BackEndAccount(0, false);

    public boolean hasBlock() {
        return blockId != 0;
    }
}
