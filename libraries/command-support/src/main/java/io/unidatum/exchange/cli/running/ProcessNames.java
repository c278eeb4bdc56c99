package io.unidatum.exchange.cli.running;

import java.util.ArrayList;
import java.util.List;

/** The process names of a single-machine exchange, as used in the pid file, in log names and on the command line. */
public final class ProcessNames {
    /** The first gateway. Further instances append their number, as in {@code gateway-1}. */
    public static final String GATEWAY = "gateway";

    /** The first market data publisher. */
    public static final String MARKET_DATA = "market-data";

    /** The first ledger adapter. */
    public static final String LEDGER = "ledger";

    /** The accounts service. */
    public static final String ACCOUNTS = "accounts";

    /** The vault, which holds the wallet keys. */
    public static final String VAULT = "vault";

    /** The gate in front of the DeCoin node. */
    public static final String GATE = "decoin-gate";

    /** The development DeCoin node. */
    public static final String DEVNET = "decoin-devnet";

    /** The development Ethereum node. */
    public static final String ETHEREUM = "ethereum-devnet";

    /** The database server. */
    public static final String POSTGRES = "postgres";

    /** The Redis server. */
    public static final String REDIS = "redis";

    /** The number of cluster nodes in a single-machine exchange. */
    public static final int MEMBERS = 3;

    private ProcessNames() {}

    /** Returns the names in display order, excluding additional instances. */
    public static List<String> all() {
        final List<String> names = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            names.add("node-" + i);
        }
        names.addAll(List.of(GATEWAY, MARKET_DATA, LEDGER, ACCOUNTS, VAULT, GATE, DEVNET, ETHEREUM, POSTGRES, REDIS));
        return names;
    }
}
