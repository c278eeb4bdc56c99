package io.unidatum.exchange.decoin.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeResponsesTest {
    private static final String ID = "a".repeat(64);
    private static final String BLOCK = """
            {"index": 7, "hash": "b", "previous_hash": "a",
             "transactions": [{"transaction_id": "%s", "sender": "s",
                               "recipient": "r", "amount": 5.0}]}""".formatted(ID);

    private final ObjectMapper mapper = new ObjectMapper();

    @Test
    void shouldReadABlock() throws IOException {
        assertThat(NodeResponses.block(mapper.readTree(BLOCK)).transactions())
                .containsExactly(new NodeTransaction(ID, "s", "r", 5, true, 7));
    }

    @ParameterizedTest
    @CsvSource({
        "transaction_id, id",
        "sender, from",
        "recipient, to",
        "amount, value",
        "aaaa, zzzz",
        "5.0, 1e999",
        "5.0, -5",
        "5.0, null",
        "\"s\", \"\\u0000\"",
        "\"r\", []"
    })
    void shouldSetAsideATransactionOfAnotherShape(final String usual, final String odd) throws IOException {
        final NodeBlock block = NodeResponses.block(mapper.readTree(BLOCK.replace(usual, odd)));

        assertThat(block.transactions()).isEmpty();
        assertThat(block.unreadable()).singleElement().matches(each -> each.mayPay(Set.of("r")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "null", "{\"transactions\": []}", "[{\"transaction_id\": \"t\", \"from\": \"s\"}]"})
    void shouldNotMistakeAHistoryOfAnotherShapeForOneWithoutPayments(final String json) {
        assertThatThrownBy(() -> NodeResponses.history(mapper.readTree(json)))
                .hasMessageContaining("has an unknown shape");
    }

    @ParameterizedTest
    @ValueSource(strings = {"index", "hash", "transactions"})
    void shouldNotMistakeABlockOfAnotherShapeForOneWithoutDeposits(final String field) throws IOException {
        final JsonNode block = mapper.readTree(BLOCK.replace('"' + field + '"', "\"renamed\""));
        assertThatThrownBy(() -> NodeResponses.block(block)).hasMessageContaining("has an unknown shape");
    }
}
