package io.unidatum.exchange.devnet;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A block.
 *
 * @param index height; 0 is the genesis block.
 * @param hash hex SHA-256 over the other fields.
 * @param previousHash of the preceding block; zeros for the genesis.
 * @param timestamp seconds since 1970.
 */
record Block(int index, String hash, String previousHash, long timestamp, List<Transaction> transactions) {
    static final int DIFFICULTY = 1;

    private static final String NO_HASH = "0".repeat(64);

    /** Builds the genesis block. Its hash excludes its contents, for compatibility with version 1 data files. */
    static Block genesis() {
        final Transaction grant = Minting.genesis();
        return new Block(0, build(0, NO_HASH, 0, List.of()).hash(), NO_HASH, grant.timestamp(), List.of(grant));
    }

    static Block build(
            final int index, final String previousHash, final long timestamp, final List<Transaction> transactions) {
        final StringBuilder content = new StringBuilder();
        content.append(index).append('|').append(previousHash).append('|').append(timestamp);
        for (final Transaction transaction : transactions) {
            content.append('|').append(transaction.id());
        }
        final String hash = Secp256k1.sha256Hex(content.toString().getBytes(StandardCharsets.US_ASCII));
        return new Block(index, hash, previousHash, timestamp, List.copyOf(transactions));
    }
}
