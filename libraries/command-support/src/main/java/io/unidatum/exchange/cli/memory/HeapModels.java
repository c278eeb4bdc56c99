package io.unidatum.exchange.cli.memory;

import static io.unidatum.exchange.cli.memory.HeapModel.KIB;
import static io.unidatum.exchange.cli.memory.HeapModel.MIB;

import io.unidatum.exchange.gateway.GatewayContext;
import io.unidatum.exchange.gateway.settings.ConnectionLimits;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;

/**
 * The models of the processes whose heap grows with the exchange.
 *
 * <p>Sizes include indexes, and assume the 8-byte references of ZGC, which large gateways use and which an operator
 * may choose for nodes. The serial collector's objects are about a fifth smaller, but it keeps a third of the heap for
 * new objects, so the same figures serve every collector. The adapters always have 4-byte references.
 */
public final class HeapModels {
    /** The state machine allocates nothing in steady state, so its collector needs little room. */
    private static final int NODE_HEADROOM_PERCENT = 20;

    /** The gateway's headroom also covers its cache of closed orders, which takes up to a sixteenth of the heap. */
    private static final int GATEWAY_HEADROOM_PERCENT = 35;

    private static final int ADAPTER_HEADROOM_PERCENT = 30;

    /**
     * A node's fixed memory, which covers Aeron, a snapshot in progress, the request store's partly filled pages, and
     * 52 MiB for the windows of senders that number their commands.
     */
    private static final long NODE_FIXED_BYTES = 148 * MIB;

    /**
     * A gateway's fixed memory, which covers its servers, the replay windows of private streams, the ids of recent
     * requests and the queues between threads.
     */
    private static final long GATEWAY_FIXED_BYTES = 128 * MIB;

    private static final long MARKET_DATA_FIXED_BYTES = 48 * MIB;
    private static final long LEDGER_FIXED_BYTES = 96 * MIB;

    private static final long VOLUME_BYTES = 350;
    private static final long SOCKET_BYTES = 6 * KIB;
    private static final long TLS_SOCKET_BYTES = 16 * KIB;
    private static final long SESSION_BYTES = 32 * KIB;
    private static final long SUBSCRIPTION_BYTES = 250;

    private HeapModels() {}

    public static HeapModel node() {
        final Capacity bytesPerItem = Capacity.of(resource -> switch (resource) {
            // Assume that each order has its own price level.
            case ORDERS -> 580;
            case ACCOUNTS -> 290;
            case BALANCES -> 48;
            case POSITIONS -> 180;
            case API_KEYS -> 300;
            case SPENDING_LIMITS -> 170;
            case CONNECTIONS -> 150;
            case WITHDRAWALS -> 400;
            // This size includes an allowance for cancel requests, which may exceed the request limit by 25%.
            case REQUESTS -> 185;
            case DEPOSIT_IDS -> 64;
        });
        return new HeapModel(NODE_FIXED_BYTES, 32 * KIB, VOLUME_BYTES, bytesPerItem, NODE_HEADROOM_PERCENT);
    }

    public static HeapModel gateway(final GatewayContext ctx) {
        final ConnectionLimits limits = ctx.connections;
        final long sockets = limits.maxWebSockets + limits.maxRestConnections;
        final long fixedBytes = GATEWAY_FIXED_BYTES
                + limits.bufferBytes
                + limits.maxSubscriptions * SUBSCRIPTION_BYTES
                + sockets * (ctx.tls.isPresent() ? TLS_SOCKET_BYTES : SOCKET_BYTES)
                + ctx.maxSessions() * SESSION_BYTES;
        final Capacity bytesPerItem = Capacity.of(resource -> switch (resource) {
            case ORDERS -> 430;
            case ACCOUNTS -> 220;
            case BALANCES -> 32;
            case POSITIONS -> 88;
            case API_KEYS -> 128;
            case SPENDING_LIMITS -> 300;
            case CONNECTIONS -> 400;
            case WITHDRAWALS -> 500;
            case REQUESTS, DEPOSIT_IDS -> 0;
        });
        return new HeapModel(fixedBytes, 300 * KIB, VOLUME_BYTES, bytesPerItem, GATEWAY_HEADROOM_PERCENT);
    }

    public static HeapModel marketData() {
        final Capacity bytesPerItem = Capacity.NONE.with(Resource.ORDERS, 150);
        return new HeapModel(MARKET_DATA_FIXED_BYTES, 350 * KIB, 0, bytesPerItem, ADAPTER_HEADROOM_PERCENT);
    }

    /**
     * Returns the ledger adapter's model. The adapter holds every balance in memory if it proves reserves, and one
     * wallet per account if custody is segregated.
     */
    public static HeapModel ledger(final boolean provesReserves, final boolean isSegregated) {
        final Capacity bytesPerItem = Capacity.NONE
                .with(Resource.BALANCES, provesReserves ? 144 : 0)
                .with(Resource.ACCOUNTS, isSegregated ? 450 : 0);
        return new HeapModel(LEDGER_FIXED_BYTES, 0, 0, bytesPerItem, ADAPTER_HEADROOM_PERCENT);
    }
}
