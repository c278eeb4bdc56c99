package io.unidatum.exchange.decoin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.HexFormat;
import java.util.List;

/**
 * A trade's settlement status and its Merkle inclusion proof. Ids and amounts are decimal strings.
 *
 * @param state unsettled (in no batch yet), netted (its batch needed no transfers), or the batch's state: prepared,
 *     pending, confirmed or failed (a later batch makes up for the failed transfer).
 * @param batchId the batch's id. This and all later fields are null while the trade is unsettled.
 * @param merkleRoot the batch's Merkle root, in hex.
 * @param leafIndex the trade's zero-based index in the batch.
 * @param path the sibling hashes from the leaf up to the root, in hex.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record TradeProof(
        @JsonProperty("trade_id") String tradeId,
        @JsonProperty("maker_account") String makerAccount,
        @JsonProperty("taker_account") String takerAccount,
        @JsonProperty("state") String state,
        @JsonProperty("batch_id") String batchId,
        @JsonProperty("merkle_root") String merkleRoot,
        @JsonProperty("leaf") String leaf,
        @JsonProperty("leaf_index") Long leafIndex,
        @JsonProperty("leaf_count") Long leafCount,
        @JsonProperty("path") List<String> path,
        @JsonProperty("transfers") List<ProvenTransfer> transfers) {
    private static final int LEAF_FIELDS = 8;
    private static final int MAKER_FIELD = 5;
    private static final int TAKER_FIELD = 6;

    /**
     * Verifies the proof by hashing the leaf, following the path and comparing the root.
     *
     * @return null if the proof is valid, or else a description of the error.
     */
    public String flaw() {
        if (leaf == null || merkleRoot == null || path == null || leafIndex == null || leafCount == null) {
            return "there is no proof: the trade is " + state;
        }
        final String[] fields = leaf.split("\\|", -1);
        if (fields.length != LEAF_FIELDS
                || !fields[0].equals(tradeId)
                || !fields[MAKER_FIELD].equals(makerAccount)
                || !fields[TAKER_FIELD].equals(takerAccount)) {
            return "the leaf is another trade's: " + leaf;
        }
        try {
            final HexFormat hex = HexFormat.of();
            final byte[] root = MerkleProof.root(
                    MerkleProof.leafHash(leaf),
                    leafIndex,
                    leafCount,
                    path.stream().map(hex::parseHex).toList());
            if (root == null) {
                return "a tree of " + leafCount + " leaves has no such path to leaf " + leafIndex;
            }
            return hex.formatHex(root).equals(merkleRoot) ? null : "leaf and path lead to another root";
        } catch (final IllegalArgumentException ex) {
            return "the path is not hexadecimal";
        }
    }

    /**
     * A transfer of the batch.
     *
     * @param sender the sending address, or "system" for development funding.
     * @param amount the amount in DEC, as a decimal string.
     * @param state prepared, pending, stuck, confirmed or failed.
     * @param blockHeight the height of its block; null until it is confirmed.
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record ProvenTransfer(
            @JsonProperty("transaction_id") String transactionId,
            @JsonProperty("sender") String sender,
            @JsonProperty("recipient") String recipient,
            @JsonProperty("amount") String amount,
            @JsonProperty("state") String state,
            @JsonProperty("block_height") Long blockHeight) {}
}
