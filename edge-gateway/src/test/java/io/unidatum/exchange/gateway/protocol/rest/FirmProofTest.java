package io.unidatum.exchange.gateway.protocol.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FirmProofTest {
    @Test
    void shouldStartAgainIfAStatementIsPublishedMeanwhile() {
        final ObjectNode proof = fetch("a", "a", "b", "b", "b", "b").join();

        assertThat(proof.findValuesAsText("statement")).containsExactly("b");
        assertThat(proof.findValuesAsText("assets")).containsExactly("1 in b", "2 in b", "3 in b");
    }

    @Test
    void shouldGiveUpIfTheStatementKeepsChanging() {
        assertThatThrownBy(fetch("a", "b", "c", "d", "e", "f")::join).hasMessageContaining("LEDGER_UNAVAILABLE");
    }

    private static CompletableFuture<ObjectNode> fetch(final String... statements) {
        final Iterator<String> newest = List.of(statements).iterator();
        return new FirmProof(account -> proof(account, newest.next()), 1, List.of(2L, 3L)).fetch();
    }

    private static CompletableFuture<ObjectNode> proof(final long account, final String statement) {
        return CompletableFuture.completedFuture(
                Json.ofAccount(account).put("statement", statement).put("assets", account + " in " + statement));
    }
}
