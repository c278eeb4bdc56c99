package io.unidatum.exchange.drills.exchange;

import io.unidatum.exchange.driver.FreePorts;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The port layout of one exchange: a block of free ports with room for several instances of each component. */
public record Ports(int first) {
    /** The maximum number of instances per component. */
    public static final int COPIES = 4;

    private static final int RELAYS = 30;
    private static final int WITNESS = 33;
    private static final int VAULT = 34;
    private static final int REST = 40;
    private static final int WEB_SOCKET = 44;
    private static final int BINARY = 48;
    private static final int MARKET_DATA = 52;
    private static final int MARKET_DATA_STATUS = 56;
    private static final int LEDGER_STATUS = 60;
    private static final int POSTGRES = 64;
    private static final int REDIS = 65;
    private static final int DECOIN = 66;
    private static final int GATE = 67;
    private static final int GATE_STATUS = 68;
    private static final int ACCOUNTS = 69;
    private static final int FIX = 70;
    private static final int FIX_PER_GATEWAY = 3;
    private static final int COUNT = FIX + COPIES * FIX_PER_GATEWAY;
    private static final int PER_MEMBER = 10;
    private static final int NODE_STATUS = 6;

    /** Finds free ports. */
    public static Ports free() {
        return new Ports(FreePorts.contiguous(COUNT));
    }

    /** Finds a free block that does not overlap this one, whose ports may not be bound yet. */
    Ports others() {
        return Stream.generate(Ports::free)
                .filter(other -> Math.abs(other.first - first) >= COUNT)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the port on which a standby relays PostgreSQL replication. */
    int relay(final int member) {
        return first + RELAYS + member;
    }

    int witness() {
        return first + WITNESS;
    }

    int vault() {
        return first + VAULT;
    }

    /** The port of a gateway's REST interface. */
    public int rest(final int copy) {
        return first + REST + copy;
    }

    /** The port of a gateway's WebSocket interface. */
    public int webSocket(final int copy) {
        return first + WEB_SOCKET + copy;
    }

    /** The port of a gateway's binary interface. */
    public int binary(final int copy) {
        return first + BINARY + copy;
    }

    /** The port on which a gateway takes orders over FIX. */
    public int fix(final int copy) {
        return first + FIX + copy * FIX_PER_GATEWAY;
    }

    /** The status port of a market data publisher. */
    public int marketDataStatus(final int copy) {
        return first + MARKET_DATA_STATUS + copy;
    }

    /** The status port of a ledger adapter. */
    public int ledgerStatus(final int copy) {
        return first + LEDGER_STATUS + copy;
    }

    public int postgres() {
        return first + POSTGRES;
    }

    public int redis() {
        return first + REDIS;
    }

    /** The port of the development DeCoin node. */
    public int decoin() {
        return first + DECOIN;
    }

    /** The status port of the DeCoin gate. */
    public int gateStatus() {
        return first + GATE_STATUS;
    }

    /** The port of the accounts service. */
    public int accounts() {
        return first + ACCOUNTS;
    }

    /** The status port of a cluster member. */
    public int nodeStatus(final int member) {
        return first + PER_MEMBER * member + NODE_STATUS;
    }

    /** Returns the exchange settings for this layout. */
    Map<String, String> settings(final String host) {
        final Map<String, String> settings = new HashMap<>();
        settings.put("BIND_HOST", host);
        settings.put("CLUSTER_BASE_PORT", Integer.toString(first));
        settings.put("REST_PORT", Integer.toString(rest(0)));
        settings.put("WS_PORT", Integer.toString(webSocket(0)));
        settings.put("BINARY_PORT", Integer.toString(binary(0)));
        settings.put("FIX_PORT", Integer.toString(fix(0)));
        settings.put("POSTGRES_PORT", Integer.toString(postgres()));
        settings.put("REDIS_PORT", Integer.toString(redis()));
        settings.put("DECOIN_DEVNET_PORT", Integer.toString(decoin()));
        settings.put("DECOIN_GATE_PORT", Integer.toString(first + GATE));
        settings.put("DECOIN_GATE_STATUS_PORT", Integer.toString(gateStatus()));
        settings.put("MARKET_DATA_PORT", Integer.toString(first + MARKET_DATA));
        settings.put("MARKET_DATA_STATUS_PORT", Integer.toString(marketDataStatus(0)));
        settings.put("LEDGER_STATUS_PORT", Integer.toString(ledgerStatus(0)));
        settings.put("ACCOUNTS_PORT", Integer.toString(accounts()));
        return settings;
    }
}
