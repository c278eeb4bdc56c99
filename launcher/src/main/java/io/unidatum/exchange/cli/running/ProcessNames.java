package io.unidatum.exchange.cli.running;

import java.util.ArrayList;
import java.util.List;

/** What the processes of an exchange on one machine are called: in its pid file, its logs and on the command line. */
public final class ProcessNames {
    /** The first gateway; further copies have their number behind a dash. */
    public static final String GATEWAY = "gateway";

    /** The first market data publisher. */
    public static final String MARKET_DATA = "market-data";

    /** The first ledger adapter. */
    public static final String LEDGER = "ledger";

    /** Serves people. */
    public static final String ACCOUNTS = "accounts";

    /** Holds the keys of the networks. */
    public static final String VAULT = "vault";

    /** The gate before the DeCoin node. */
    public static final String GATE = "decoin-gate";

    /** The development DeCoin node. */
    public static final String DEVNET = "decoin-devnet";

    /** The development Ethereum node. */
    public static final String ETHEREUM = "ethereum-devnet";

    /** The database server. */
    public static final String POSTGRES = "postgres";

    /** The Redis server. */
    public static final String REDIS = "redis";

    /** Cluster nodes on one machine. */
    public static final int MEMBERS = 3;

    private ProcessNames() {}

    /** The names without those of further copies, in the order in which people look at them. */
    static List<String> all() {
        final List<String> names = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            names.add("node-" + i);
        }
        names.addAll(List.of(GATEWAY, MARKET_DATA, LEDGER, ACCOUNTS, VAULT, GATE, DEVNET, ETHEREUM, POSTGRES, REDIS));
        return names;
    }
}
