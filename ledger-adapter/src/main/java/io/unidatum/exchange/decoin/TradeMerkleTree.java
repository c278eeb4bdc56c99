package io.unidatum.exchange.decoin;

import java.util.ArrayList;
import java.util.List;

/**
 * Merkle tree hash of RFC 6962 over a batch's trades, built leaf by leaf in logarithmic memory: a leaf is SHA-256 of a
 * zero byte and the trade's text, a node SHA-256 of a one byte and its two children.
 */
final class TradeMerkleTree {

    private final List<byte[]> peaks = new ArrayList<>();
    private long leaves;

    /** Adds a trade by its text: see {@link LedgerReader}. */
    void add(final String trade) {
        byte[] hash = MerkleProof.leafHash(trade);
        for (long rest = leaves; (rest & 1) == 1; rest >>= 1) {
            hash = MerkleProof.node(peaks.remove(peaks.size() - 1), hash);
        }
        peaks.add(hash);
        leaves++;
    }

    long leaves() {
        return leaves;
    }

    /** {@return the root, 32 bytes; null without leaves} */
    byte[] root() {
        byte[] root = null;
        for (int i = peaks.size() - 1; i >= 0; i--) {
            root = root == null ? peaks.get(i) : MerkleProof.node(peaks.get(i), root);
        }
        return root;
    }
}
