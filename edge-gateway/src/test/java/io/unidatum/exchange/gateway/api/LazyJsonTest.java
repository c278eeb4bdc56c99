package io.unidatum.exchange.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LazyJsonTest {
    private final AtomicInteger built = new AtomicInteger();

    @Test
    void shouldBuildALongListOnlyWhileItIsWritten() {
        final List<Integer> items = numbers(LazyJson.SMALL_ROWS + 1);
        final JsonNode json = Json.object().set("rows", LazyJson.array(items, this::row));

        assertThat(LazyJson.isLarge(json)).isTrue();
        assertThat(built).hasValue(0);
        assertThat(Json.text(json)).isEqualTo(Json.text(Json.object().set("rows", Json.array(items, this::row))));
    }

    @Test
    void shouldBuildAShortListAtOnce() {
        final JsonNode json = Json.object().set("rows", LazyJson.array(numbers(50), this::row));

        assertThat(LazyJson.isLarge(json)).isFalse();
        assertThat(built).hasValue(50);
    }

    @Test
    void shouldCountTheSizeOfEachItem() {
        assertThat(LazyJson.isLarge(LazyJson.array(numbers(2), item -> LazyJson.SMALL_ROWS, this::row)))
                .isTrue();
    }

    @Test
    void shouldRecogniseALargeTreeThatHasNoLazyPart() {
        assertThat(LazyJson.isLarge(Json.array(numbers(LazyJson.SMALL_ROWS + 1), this::row)))
                .isTrue();
    }

    private JsonNode row(final int number) {
        built.incrementAndGet();
        return Json.object().put("number", number);
    }

    private static List<Integer> numbers(final int count) {
        return IntStream.range(0, count).boxed().toList();
    }
}
