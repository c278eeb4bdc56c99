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
     * @param key Ed25519 public key, in hex like the signature.
     * @param holders a signature for each, in order; null where the vault lacks the key.
     */
    public record Signatures(String key, String signature, List<String> holders) {}
}
