package io.unidatum.exchange.protocol;

/**
 * The fixed properties of the market data feed, an Aeron UDP publication with dynamic multi-destination cast. Receivers
 * may join and leave at any time.
 *
 * <p>Messages can span datagrams, so receivers need a fragment assembler. When the publisher starts or a receiver
 * joins, all book snapshots and each instrument's latest trades are resent to all receivers. A receiver must therefore
 * drop a TradeReport whose instrumentSequence is not above the last one applied for that instrument, and a BookUpdate
 * whose lastSequence is not above its book's.
 */
public final class FeedLayout {
    /** Stream id of the feed. */
    public static final int STREAM_ID = 3001;

    /** Stream id of the order-by-order feed on the same channel. Nothing is published without a subscriber. */
    public static final int ORDERS_STREAM_ID = 3002;

    /** Maximum number of orders published per side, best first. */
    public static final int MAX_ORDERS = 1000;

    /** Default port on which the publisher listens for receivers. */
    public static final int DEFAULT_PORT = 9050;

    /** Term length in bytes. The maximum message length is one eighth of this. */
    public static final int TERM_LENGTH = 1024 * 1024;

    /** MTU in bytes: fits an Ethernet frame. */
    public static final int MTU_LENGTH = 1408;

    /** Maximum number of levels per side in a snapshot. A deeper book is marked as truncated. */
    public static final int MAX_SNAPSHOT_LEVELS = 1000;

    /**
     * Maximum interval between snapshots of a book, in ns. If there are many deep books, the interval is guaranteed
     * only when a snapshot would reveal more of a truncated book, or when the book has had {@link #MAX_SNAPSHOT_LEVELS}
     * events since its last snapshot. Other snapshots are then sent less often.
     */
    public static final long SNAPSHOT_INTERVAL_NS = 1_000_000_000L;

    /** Heartbeat interval in ns. */
    public static final long HEARTBEAT_INTERVAL_NS = 250_000_000L;

    private FeedLayout() {}

    /**
     * Returns the publisher's Aeron channel URI. Flow control follows the fastest receiver, so a slow receiver loses
     * messages instead of delaying the others.
     *
     * @param host the address to bind, which receivers also use as the control address.
     */
    public static String publicationChannel(final String host, final int port) {
        return "aeron:udp?control-mode=dynamic|control=" + host + ":" + port + "|fc=max|term-length=" + TERM_LENGTH
                + "|mtu=" + MTU_LENGTH + "|sparse=true|linger=0|alias=market-data-feed";
    }

    /**
     * Returns a receiver's Aeron channel URI.
     *
     * @param localHost an address of the receiver that the publisher can reach; an ephemeral port is used.
     */
    public static String subscriptionChannel(final String publisherHost, final int port, final String localHost) {
        return "aeron:udp?control-mode=dynamic|control=" + publisherHost + ":" + port + "|endpoint=" + localHost + ":0";
    }
}
