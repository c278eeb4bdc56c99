package io.unidatum.exchange.benchmarks.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.benchmarks.Settings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FeedPlanTest {
    @Test
    void shouldMeasureEverythingByDefault() {
        final FeedPlan plan = FeedPlan.of(new Settings(Map.of()));

        assertThat(plan.cases()).hasSize(4 * FeedChannel.values().length);
        assertThat(plan.audiences()).containsExactly(1, 100, 1_000);
        assertThat(plan.hasOrders() && plan.hasIdle()).isTrue();
    }

    @Test
    void shouldSelectTheCasesThatHaveAllWordsOfAPart() {
        final FeedPlan plan = plan("idle,book_1,trades_1000_light");

        assertThat(plan.cases())
                .extracting(FeedCase::name)
                .containsExactly("trades_1000_light", "book_1_light", "book_1_half");
        assertThat(plan.hasIdle()).isTrue();
        assertThat(plan.hasOrders()).isFalse();
    }

    @Test
    void shouldCompareOnlyTradesAndBooksForOneSubscriber() {
        assertThat(plan("book,complete").comparedCases())
                .extracting(FeedCase::name)
                .containsExactly("book_1_light", "book_1_half");
    }

    @Test
    void shouldRefuseAPartThatSelectsNothing() {
        assertThatThrownBy(() -> plan("trades,book_100")).hasMessageContaining("PART=book_100");
    }

    private static FeedPlan plan(final String parts) {
        return FeedPlan.of(new Settings(Map.of("PART", parts)));
    }
}
