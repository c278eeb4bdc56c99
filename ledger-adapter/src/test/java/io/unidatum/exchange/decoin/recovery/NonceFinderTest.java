package io.unidatum.exchange.decoin.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.testing.Slow;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

@Slow
class NonceFinderTest {
    private static final String SENDER = "DEC4dc74d361ff245706ca27106e0e28e8ef3da2dbd";
    private static final String RECIPIENT = "DECe3af753323e7676550bc0a056c6ddd9569a122f9";
    private static final long TIME = 1_700_000_000L;

    private final NonceFinder finder = new NonceFinder(Map.of(SENDER, 40L));

    @Test
    void shouldFindNoncesWhateverTheTimeZoneOfTheNode() {
        final ZoneId kathmandu = ZoneId.of("Asia/Kathmandu");
        for (final long nonce : new long[] {40, 41, 45, 1_500}) {
            final Transfer signed = transfer(nonce);
            final JsonNode local =
                    new TextNode(LocalDateTime.ofInstant(Instant.ofEpochSecond(signed.timestamp()), kathmandu)
                            .toString());

            assertThat(finder.find(shown(signed, local))).contains(signed);
        }
    }

    @Test
    void shouldContinueThroughDaylightSaving() {
        final Transfer winter = transfer(40);
        final Transfer summer = transfer(41);

        assertThat(finder.find(shown(winter, local(winter, 3_600)))).contains(winter);
        assertThat(finder.find(shown(summer, local(summer, 7_200)))).contains(summer);
    }

    @Test
    void shouldFindNoNonceForAnAlteredTransfer() {
        final Transfer first = transfer(40);
        assertThat(finder.find(shown(first, local(first, 0)))).contains(first);
        final Transfer signed = transfer(41);
        final ChainTransfer other =
                ChainTransfer.of(((ObjectNode) json(signed, new TextNode("2023-11-14T22:13:20"))).put("amount", 26), 7);

        assertThat(finder.find(other)).isEmpty();
    }

    private static JsonNode local(final Transfer transfer, final int offsetS) {
        return new TextNode(LocalDateTime.ofEpochSecond(transfer.timestamp() + offsetS, 0, ZoneOffset.UTC)
                .toString());
    }

    private static Transfer transfer(final long nonce) {
        return new Transfer(
                SENDER, RECIPIENT, 25, new TreeMap<>(Map.of("fee", 1L, "withdrawal", nonce)), nonce, TIME + nonce);
    }

    private static ChainTransfer shown(final Transfer signed, final JsonNode timestamp) {
        return ChainTransfer.of(json(signed, timestamp), 7);
    }

    /** Renders a transfer as the node's API does. */
    private static JsonNode json(final Transfer signed, final JsonNode timestamp) {
        final ObjectNode node = new ObjectMapper().createObjectNode();
        node.put("transaction_id", signed.id()).put("sender", signed.sender()).put("recipient", signed.recipient());
        node.put("amount", signed.amount()).set("timestamp", timestamp);
        node.set("metadata", new ObjectMapper().valueToTree(signed.metadata()));
        return node;
    }
}
