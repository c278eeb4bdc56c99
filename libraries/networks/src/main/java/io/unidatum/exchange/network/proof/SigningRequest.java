package io.unidatum.exchange.network.proof;

import java.util.List;

/** A request for the vault to sign a statement and to prove that it holds the keys of some addresses. */
public record SigningRequest(Statement statement, List<Holder> holders) {
    /**
     * An address and the derivation of its key.
     *
     * @param index the hot wallet's index, or the account of a deposit address.
     */
    public record Holder(String network, String address, boolean deposit, int index) {}

    /**
     * The vault's response.
     *
     * @param key the Ed25519 public key that signed the statement. The key and the signature are in hex.
     * @param holders one signature per requested address, in order; an element is null if the vault lacks that key.
     */
    public record Signatures(String key, String signature, List<String> holders) {}
}
