package io.unidatum.exchange.settlement.decoin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeAnswersTest {
    private static final String BLOCK = """
            {"index": 7, "hash": "b", "previous_hash": "a",
             "transactions": [{"transaction_id": "t", "sender": "s", "recipient": "r", "amount": 5.0}]}""";

    private final ObjectMapper mapper = new ObjectMapper();

    @Test
    void shouldReadABlock() throws IOException {
        assertThat(NodeAnswers.block(mapper.readTree(BLOCK)).transactions())
                .containsExactly(new NodeTransaction("t", "s", "r", 5, true, 7));
    }

    @ParameterizedTest
    @ValueSource(strings = {"index", "hash", "transactions", "transaction_id", "recipient", "amount"})
    void shouldNotTakeABlockOfAnotherShapeForOneWithoutDeposits(final String field) throws IOException {
        final JsonNode block = mapper.readTree(BLOCK.replace('"' + field + '"', "\"renamed\""));
        assertThatThrownBy(() -> NodeAnswers.block(block)).hasMessageContaining("has an unknown shape");
    }
}
