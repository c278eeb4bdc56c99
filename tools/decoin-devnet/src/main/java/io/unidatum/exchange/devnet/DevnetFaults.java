package io.unidatum.exchange.devnet;

import java.util.function.UnaryOperator;

/**
 * Injects faults into a running development node, for tests and drills. Thread safe. Changes apply immediately to
 * subsequent requests.
 */
public final class DevnetFaults {
    /** The fault to apply to a request. */
    public enum Fault {
        /** The request is served normally. */
        NONE,
        /** The request is ignored and receives a 500 response. */
        ANSWER_500,
        /** The request is ignored and receives no response. */
        HANG,
        /** The request takes effect, but the connection is closed without a response. */
        LOSE_ANSWER,
        /** The request has no effect and receives a 400 with an empty detail, as for a reused nonce. */
        REFUSE,
        /** The request is ignored and the connection is closed, as if the node were down. */
        GONE
    }

    private volatile Fault post = Fault.NONE;
    private volatile Fault reads = Fault.NONE;
    private volatile long responseDelayMs;
    private volatile int transfersPerSecond;
    private volatile boolean mining = true;
    private volatile boolean jammed;
    private volatile boolean restart;
    private volatile int peers;
    private volatile String unreadable;
    private volatile String refused;
    private volatile UnaryOperator<String> blockText = UnaryOperator.identity();

    DevnetFaults(final int transfersPerSecond) {
        this.transfersPerSecond = transfersPerSecond;
    }

    /** Sets the fault for {@code POST /transaction}. */
    public DevnetFaults post(final Fault fault) {
        post = fault;
        return this;
    }

    /** Sets the fault for every GET. */
    public DevnetFaults reads(final Fault fault) {
        reads = fault;
        return this;
    }

    /** Makes history requests for one address fail, as they do for a very long history; null clears the fault. */
    public DevnetFaults unreadableHistory(final String address) {
        unreadable = address;
        return this;
    }

    /** Refuses every transfer to one address; null clears the fault. */
    public DevnetFaults refusedRecipient(final String address) {
        refused = address;
        return this;
    }

    /** Changes the JSON of each block that is served. */
    public DevnetFaults rewriteBlocks(final UnaryOperator<String> change) {
        blockText = change;
        return this;
    }

    /** Sets how long every request waits before it is served. */
    public DevnetFaults responseDelayMs(final long delayMs) {
        responseDelayMs = delayMs;
        return this;
    }

    /** Enables or disables mining. */
    public DevnetFaults mining(final boolean on) {
        mining = on;
        return this;
    }

    /** Limits the transfers accepted per second; 0 for no limit. Excess transfers are queued. */
    public DevnetFaults transfersPerSecond(final int rate) {
        transfersPerSecond = rate;
        return this;
    }

    /** Stops block production, as an unmineable transfer would. Only a restart from genesis clears this. */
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
     * Sets the number of simulated peer validators, which take turns with this node to mine. Signed transfers lose
     * their nonce and public key when relayed, so peers neither mine them nor accept a block that contains one. After
     * such a block, the peers produce no more blocks.
     *
     * @param others the number of peers; 0 for a standalone node.
     */
    public DevnetFaults peers(final int others) {
        peers = others;
        return this;
    }

    /** Clears the injected faults. It does not undo a jam, a restart from genesis or the transfer rate limit. */
    public DevnetFaults clear() {
        return post(Fault.NONE)
                .reads(Fault.NONE)
                .responseDelayMs(0)
                .mining(true)
                .peers(0)
                .unreadableHistory(null)
                .refusedRecipient(null)
                .rewriteBlocks(UnaryOperator.identity());
    }

    /** Consumes a pending restart request, and returns whether there was one. Call on the node's thread only. */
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

    boolean refuses(final String body) {
        final String address = refused;
        return address != null && body.contains(address);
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

    long responseDelayMs() {
        return responseDelayMs;
    }

    boolean mining() {
        return mining;
    }
}
