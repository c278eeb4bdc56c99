package io.unidatum.exchange.driver.stream;

import static io.unidatum.exchange.driver.stream.FollowedBook.BUY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.driver.stream.FollowedBook.Order;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Feeds a book scripted messages. Their checksums come from the Python formulas in the manual. */
class FollowedBookTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final long ONE = 100_000_000L;

    private final FollowedBook book = new FollowedBook();

    @Test
    void shouldSetAndRemoveLevels() {
        book.applyChecked(snapshot("orderbook", 5, 3846664003L, "[['100','1'],['99.5','2']]", "[['101','3']]"));
        book.applyChecked(update("orderbook", 5, 8, 2508988962L, "[['100','0'],['99.5','4']]", "[['102','1']]"));

        assertThat(book.sequence()).isEqualTo(8);
        assertThat(book.bids()).isEqualTo(Map.of(9_950_000_000L, 4 * ONE));
        assertThat(book.asks().keySet()).containsExactly(101 * ONE, 102 * ONE);
        assertThat(book)
                .hasToString(FollowedBook.describe(json("{'bids':[['99.5','4']],'asks':[['101','3'],['102','1']]}")));
    }

    @Test
    void shouldReplaceTheBookWithASnapshot() {
        book.apply(json("{'sequence':5,'bids':[['100','1']],'asks':[['101','3']]}"));
        book.applyChecked(snapshot("orderbook", 9, 2872311534L, "[['3000','2']]", "[]"));

        assertThat(book.orders()).containsExactly(new Order(BUY, 3000 * ONE, 2 * ONE, 0));
    }

    @Test
    void shouldFindMissedAndRepeatedUpdates() {
        book.applyChecked(snapshot("orderbook", 5, 0, "[]", "[]"));

        assertThat(book.gapBefore(update("orderbook", 5, 6, 0, "[]", "[]"))).isEmpty();
        assertRefused(update("orderbook", 6, 7, 0, "[]", "[]"), "an update follows 6, the last one ended at 5");
        assertRefused(update("orderbook", 4, 5, 0, "[]", "[]"), "an update follows 4, the last one ended at 5");
    }

    @Test
    void shouldNeedASnapshotAfterItIsCleared() {
        book.applyChecked(snapshot("orderbook", 5, 2872311534L, "[['3000','2']]", "[]"));
        book.clear();

        assertThat(book.orders()).isEmpty();
        assertRefused(update("orderbook", 5, 6, 0, "[]", "[]"), "the last one ended at -1");
    }

    @Test
    void shouldFindAWrongChecksum() {
        assertRefused(snapshot("orderbook", 1, 7, "[['3000','2']]", "[]"), "checksum is 2872311534");
        assertRefused(snapshot("level3", 1, 7, "[['60000','0.5','1']]", "[]"), "checksum is 1896164311");
    }

    @Test
    void shouldLeaveDeepLevelsOutOfTheChecksum() {
        final String asks = IntStream.rangeClosed(1, 101)
                .mapToObj(price -> "['" + price + "','1']")
                .collect(Collectors.joining(",", "[", "]"));

        book.applyChecked(snapshot("orderbook", 1, 970254348L, "[]", asks));

        assertThat(book.asks()).hasSize(101);
    }

    @Test
    void shouldFindAnAmountWithTrailingZeros() {
        assertRefused(snapshot("orderbook", 1, 2872311534L, "[['3000','2.0']]", "[]"), "not in its plain form");
    }

    @Test
    void shouldRequireAChecksumOnlyWhenItChecks() {
        final JsonNode ofAnOlderBuild = json("{'snapshot':true,'sequence':3,'bids':[['1','2']],'asks':[]}");

        assertRefused(ofAnOlderBuild, "the field checksum is missing");
        book.apply(ofAnOlderBuild);

        assertThat(book.bids()).isEqualTo(Map.of(ONE, 2 * ONE));
    }

    @Test
    void shouldKeepOrdersInMatchingPriority() {
        book.applyChecked(snapshot("level3", 1, 1224979408L, "[['60000','0.2','2']]", "[]"));
        book.applyChecked(update("level3", 1, 2, 3121143719L, "[['60000','0.5','1']]", "[]"));

        assertThat(book.orders())
                .isEqualTo(List.of(new Order(BUY, 60_000 * ONE, ONE / 2, 1), new Order(BUY, 60_000 * ONE, ONE / 5, 2)));
        assertThat(book.bids()).isEqualTo(Map.of(60_000 * ONE, 70_000_000L));
    }

    @Test
    void shouldFindTheRemovalOfAnUnknownOrder() {
        book.applyChecked(snapshot("level3", 1, 1896164311L, "[['60000','0.5','1']]", "[]"));
        book.applyChecked(update("level3", 1, 2, 0, "[['60000','0','1']]", "[]"));

        assertRefused(update("level3", 2, 3, 0, "[['60000','0','1']]", "[]"), "an unknown order is removed");
    }

    @Test
    void shouldSkipOldSpotUpdatesAndFindMissingOnes() {
        final FollowedBook spot =
                FollowedBook.ofSpotDepth(json("{'lastUpdateId':5,'bids':[['60.00000000','1.00000000']],'asks':[]}"));

        spot.applySpotUpdate(json("{'U':4,'u':5,'b':[['59','1']],'a':[]}"));
        spot.applySpotUpdate(json("{'U':5,'u':7,'b':[['60.00000000','0.00000000']],'a':[['61','2']]}"));

        assertThat(spot).hasToString(FollowedBook.describe(json("{'bids':[],'asks':[['61','2']]}")));
        assertThatThrownBy(() -> spot.applySpotUpdate(json("{'U':9,'u':9,'b':[],'a':[]}")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("changes after 7 are missing");
    }

    private void assertRefused(final JsonNode message, final String problem) {
        assertThatThrownBy(() -> book.applyChecked(message))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(problem);
    }

    private static JsonNode snapshot(
            final String type, final long sequence, final long checksum, final String bids, final String asks) {
        return json("{'type':'" + type + "','snapshot':true,'sequence':" + sequence + ",'checksum':" + checksum
                + ",'bids':" + bids + ",'asks':" + asks + "}");
    }

    private static JsonNode update(
            final String type,
            final long previous,
            final long sequence,
            final long checksum,
            final String bids,
            final String asks) {
        return json("{'type':'" + type + "','snapshot':false,'previous_sequence':" + previous + ",'sequence':"
                + sequence + ",'checksum':" + checksum + ",'bids':" + bids + ",'asks':" + asks + "}");
    }

    /** Parses JSON that is written with single quotes. */
    private static JsonNode json(final String text) {
        try {
            return MAPPER.readTree(text.replace('\'', '"'));
        } catch (final JsonProcessingException ex) {
            throw new IllegalArgumentException(text, ex);
        }
    }
}
