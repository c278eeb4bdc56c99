package io.unidatum.exchange.network.bitcoin;

import java.util.stream.Stream;

/** The supported Bitcoin chains, with their genesis hashes and address prefixes. */
public enum BitcoinChain {
    /** The production network. */
    MAIN("000000000019d6689c085ae165831e934ff763ae46a2a6c172b3f1b60a8ce26f", "bc", 0x00, 0x05),
    /** The fourth test network. */
    TESTNET4("00000000da84f2bafbbc53dee25a72ae507ff4914b867c565be350b0da8bf043", "tb", 0x6f, 0xc4),
    /** The signed test network. */
    SIGNET("00000008819873e925422c1ff0f99f7cc9bbb232af63a077a480a3633bee1ef6", "tb", 0x6f, 0xc4),
    /** A private test chain, supported by Bitcoin Core and btcd. */
    REGTEST("0f9188f13cb7b2c71f2a335e3a4fc328bf5beb436012afca590b1a11466e2206", "bcrt", 0x6f, 0xc4),
    /** A private test chain, supported by btcd. */
    SIMNET("683e86bd5c6d110d91b94b97137ba6bfe02dbbdb8e3dff722a669b5d69d77af6", "sb", 0x3f, 0x7b);

    private final String firstHash;
    private final String prefix;
    private final int keyVersion;
    private final int scriptVersion;

    BitcoinChain(final String firstHash, final String prefix, final int keyVersion, final int scriptVersion) {
        this.firstHash = firstHash;
        this.prefix = prefix;
        this.keyVersion = keyVersion;
        this.scriptVersion = scriptVersion;
    }

    /**
     * Reads the setting.
     *
     * @throws IllegalArgumentException if there is no such chain.
     */
    public static BitcoinChain of(final String name) {
        return Stream.of(values())
                .filter(chain -> chain.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "chain must be main, testnet4, signet, regtest or simnet, not " + name));
    }

    public String firstHash() {
        return firstHash;
    }

    /** The human-readable prefix of SegWit addresses. */
    String prefix() {
        return prefix;
    }

    /** The version byte of P2PKH addresses. */
    int keyVersion() {
        return keyVersion;
    }

    /** The version byte of P2SH addresses. */
    int scriptVersion() {
        return scriptVersion;
    }
}
