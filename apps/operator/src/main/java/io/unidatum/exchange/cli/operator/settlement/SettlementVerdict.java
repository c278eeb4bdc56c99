package io.unidatum.exchange.cli.operator.settlement;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.decoin.TradeProof;
import io.unidatum.exchange.protocol.Decimal8;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The result of verifying a settlement proof. Verification recomputes the Merkle leaf, path and root, and compares the
 * batch's transfers with those on a DeCoin node.
 */
record SettlementVerdict(int code, List<String> lines) {
    /** The Merkle proof is valid, and every transfer of the batch is confirmed on chain with the same root. */
    static final int PROVEN = 0;

    /** The proof is invalid or does not match the chain. */
    static final int REFUTED = 1;

    /** No mismatch was found, but not all transfers are confirmed yet. */
    static final int NOT_YET = 3;

    /** The ledger adapter or the node does not respond. */
    static final int UNREACHABLE = 4;

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    static SettlementVerdict of(final TradeProof proof, final Function<String, Health.Response> node) {
        final List<String> lines = new ArrayList<>();
        if (proof.batchId() == null) {
            lines.add("not settled yet: no batch covers the trade");
            return new SettlementVerdict(NOT_YET, lines);
        }
        final String flaw = proof.flaw();
        if (flaw != null) {
            lines.add("REFUTED: " + flaw);
            return new SettlementVerdict(REFUTED, lines);
        }
        lines.add("leaf " + proof.leafIndex() + " of " + proof.leafCount() + " leads to root " + proof.merkleRoot());
        if (proof.transfers() == null || proof.transfers().isEmpty()) {
            lines.add("batch " + proof.batchId() + " netted to nothing: there is no transfer to look for");
            lines.add("its root is on no chain, so only the ledger adapter vouches for it");
            return new SettlementVerdict("netted".equals(proof.state()) ? PROVEN : REFUTED, lines);
        }
        int code = PROVEN;
        boolean found = false;
        for (final TradeProof.ProvenTransfer transfer : proof.transfers()) {
            final Health.Response response = node.apply("/transaction/" + transfer.transactionId());
            if ("failed".equals(transfer.state())) {
                code = worse(code, checkFailed(transfer.transactionId(), response, lines));
                continue;
            }
            final int one = check(proof, transfer, response, lines);
            code = worse(code, one);
            found |= one == PROVEN;
        }
        return new SettlementVerdict(code == PROVEN && !found ? NOT_YET : code, lines);
    }

    /** A later batch pays the amount of a failed transfer again, so the chain must not have the transfer. */
    private static int checkFailed(final String id, final Health.Response response, final List<String> lines) {
        if (response.code() == OK && "confirmed".equals(response.text("status"))) {
            lines.add("REFUTED: " + id + " is recorded as failed, but is in block " + response.text("block_height"));
            return REFUTED;
        }
        if (response.code() == OK) {
            lines.add(id + " is recorded as failed, but the node may still mine it");
            return NOT_YET;
        }
        if (response.code() != NOT_FOUND) {
            return unreachable(id, response, lines);
        }
        lines.add(id + " failed and was replaced by a later batch");
        lines.add("this proof does not cover that batch");
        return PROVEN;
    }

    private static int unreachable(final String id, final Health.Response response, final List<String> lines) {
        lines.add("the node does not answer about " + id + " (HTTP " + response.code() + ")");
        return UNREACHABLE;
    }

    private static int check(
            final TradeProof proof,
            final TradeProof.ProvenTransfer transfer,
            final Health.Response response,
            final List<String> lines) {
        final String id = transfer.transactionId();
        if (response.code() == NOT_FOUND && "prepared".equals(transfer.state())) {
            lines.add(id + " is not posted yet");
            return NOT_YET;
        }
        if (response.code() == NOT_FOUND) {
            lines.add("REFUTED: the node does not know " + id);
            return REFUTED;
        }
        if (response.code() != OK) {
            return unreachable(id, response, lines);
        }
        final JsonNode metadata = response.body().path("metadata");
        if (!proof.merkleRoot().equals(metadata.path("root").asText())
                || !proof.batchId().equals(metadata.path("batch").asText())) {
            lines.add("REFUTED: on chain " + id + " names batch "
                    + metadata.path("batch").asText("none") + " and root "
                    + metadata.path("root").asText("none"));
            return REFUTED;
        }
        if (!transfer.sender().equals(response.text("sender"))
                || !transfer.recipient().equals(response.text("recipient"))
                || !transfer.amount()
                        .equals(Decimal8.format(response.body().path("amount").longValue()))) {
            lines.add("REFUTED: on chain " + id + " is another transfer: " + response.body());
            return REFUTED;
        }
        final boolean confirmed = "confirmed".equals(response.text("status"));
        lines.add(id + " " + transfer.amount() + " DEC " + transfer.sender() + " -> " + transfer.recipient() + " "
                + (confirmed ? "in block " + response.text("block_height") : "pending"));
        return confirmed ? PROVEN : NOT_YET;
    }

    private static int worse(final int one, final int other) {
        if (one == REFUTED || other == REFUTED) {
            return REFUTED;
        }
        return Math.max(one, other);
    }
}
