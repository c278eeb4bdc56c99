package io.unidatum.exchange.drills.mishap;

/**
 * The network that a {@link BitcoinModel} imitates. The exchange accepts each only once, so each mishap needs its own.
 *
 * @param chain the value of {@code chain} in the networks file.
 * @param genesis the hash of the first block, by which the exchange recognises the network.
 * @param prefix the human-readable part of its addresses.
 */
record BitcoinNetwork(String chain, String genesis, String prefix) {
    static final BitcoinNetwork REGTEST =
            new BitcoinNetwork("regtest", "0f9188f13cb7b2c71f2a335e3a4fc328bf5beb436012afca590b1a11466e2206", "bcrt");
    static final BitcoinNetwork SIGNET =
            new BitcoinNetwork("signet", "00000008819873e925422c1ff0f99f7cc9bbb232af63a077a480a3633bee1ef6", "tb");
}
