package io.unidatum.exchange.devnet;

import java.util.function.UnaryOperator;

/**
 * Switches that make a running development node misbehave, for tests and drills. Any thread; effective at once for
 * requests that arrive afterwards.
 */
public final class DevnetFaults {
    /** What becomes of a request. */
    public enum Fault {
        /** It is served. */
        NONE,
        /** It is not looked at and answered with 500. */
        ANSWER_500,
        /** It is not looked at and never answered. */
        HANG,
        /** It takes effect, but the connection is broken instead of an answer. */
        LOSE_ANSWER,
        /** It is answered with 400 and an empty detail, and has no effect: as for a nonce that was used already. */
        REFUSE,
        /** It is not looked at and its connection is broken: as if nobody were there. */
        GONE
    }

    private volatile Fault post = Fault.NONE;
    private volatile Fault reads = Fault.NONE;
    private volatile long answerDelayMs;
    private volatile int transfersPerSecond;
    private volatile boolean mining = true;
    private volatile boolean jammed;
    private volatile boolean restart;
    private volatile int peers;
    private volatile String unreadable;
    private volatile UnaryOperator<String> blockText = UnaryOperator.identity();

    DevnetFaults(final int transfersPerSecond) {
        this.transfersPerSecond = transfersPerSecond;
    }

    /** Sets what becomes of {@code POST /transaction}. */
    public DevnetFaults post(final Fault fault) {
        post = fault;
        return this;
    }

    /** Sets what becomes of every GET. */
    public DevnetFaults reads(final Fault fault) {
        reads = fault;
        return this;
    }

    /** Makes requests for one address's history fail, as a very long one does; null for none. */
    public DevnetFaults unreadableHistory(final String address) {
        unreadable = address;
        return this;
    }

    /** Changes the JSON of each block that is served. */
    public DevnetFaults rewriteBlocks(final UnaryOperator<String> change) {
        blockText = change;
        return this;
    }

    /** Sets how long every request waits before it is served. */
    public DevnetFaults answerDelayMs(final long delayMs) {
        answerDelayMs = delayMs;
        return this;
    }

    /** Switches the miner. */
    public DevnetFaults mining(final boolean on) {
        mining = on;
        return this;
    }

    /** Sets how many transfers a second are taken at most, 0 for no limit; those that come faster wait. */
    public DevnetFaults transfersPerSecond(final int rate) {
        transfersPerSecond = rate;
        return this;
    }

    /**
     * Stops block production for good, as a transfer does that no block can hold: only a restart from genesis helps.
     */
    public DevnetFaults jam() {
        jammed = true;
        return this;
    }

    /** Restarts from genesis: the chain and everything pending are gone, as after a restart of the real node. */
    public DevnetFaults restartFromGenesis() {
        restart = true;
        return this;
    }

    /**
     * Sets how many other validators the node is connected to. They take turns with it, and signed transfers lose nonce
     * and public key on their way to them: so the others neither mine them nor take a block that has one, and once
     * there is such a block none of theirs comes any more.
     *
     * @param others 0 for a node that is alone.
     */
    public DevnetFaults peers(final int others) {
        peers = others;
        return this;
    }

    /** Ends every fault but a jam and a lost chain, which no switch mends. */
    public DevnetFaults clear() {
        return post(Fault.NONE)
                .reads(Fault.NONE)
                .answerDelayMs(0)
                .mining(true)
                .peers(0)
                .unreadableHistory(null)
                .rewriteBlocks(UnaryOperator.identity());
    }

    /** Takes the order to restart, once; returns true if there was one. For the node's own thread. */
    boolean takeRestart() {
        final boolean ordered = restart;
        if (ordered) {
            restart = false;
            jammed = false;
        }
        return ordered;
    }

    String served(final String block) {
        return blockText.apply(block);
    }

    boolean isUnreadable(final String address) {
        return address.equals(unreadable);
    }

    int peers() {
        return peers;
    }

    boolean isJammed() {
        return jammed;
    }

    int transfersPerSecond() {
        return transfersPerSecond;
    }

    Fault post() {
        return post;
    }

    Fault reads() {
        return reads;
    }

    long answerDelayMs() {
        return answerDelayMs;
    }

    boolean mining() {
        return mining;
    }
}
