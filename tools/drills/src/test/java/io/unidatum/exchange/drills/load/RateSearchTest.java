package io.unidatum.exchange.drills.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.drills.load.RateSearch.Choice;
import io.unidatum.exchange.drills.load.RateSearch.Sample;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RateSearchTest {
    private final AtomicInteger seconds = new AtomicInteger();

    @Test
    void shouldLeaveProcessorTimeForRestarts() {
        final Choice choice = RateSearch.choose(rate -> new Sample(rate, 0.5 + rate / 1_000.0));

        assertThat(choice.rate()).isEqualTo(250);
        assertThat(choice.reason()).isEqualTo("measured: processors 75 % busy");
    }

    @Test
    void shouldStayBelowWhatASlowDiskAllows() {
        final Choice choice = RateSearch.choose(rate -> new Sample(Math.min(rate, 200), 0.1));

        assertThat(choice.rate()).isEqualTo(170);
    }

    @Test
    void shouldReachTheHighestRateAfterASlowStart() {
        final Choice choice = RateSearch.choose(rate -> new Sample(rate, seconds.incrementAndGet() < 10 ? 1 : 0.2));

        assertThat(choice.rate()).isEqualTo(1_100);
    }

    @Test
    void shouldNotTrustASingleGoodSecond() {
        final Choice choice = RateSearch.choose(rate -> new Sample(rate, seconds.incrementAndGet() % 2));

        assertThat(choice.rate()).isEqualTo(50);
        assertThat(choice.hasHeadroom()).isFalse();
    }

    @Test
    void shouldNotMistakeAnUnknownProcessorLoadForHeadroom() {
        final Choice choice = RateSearch.choose(rate -> new Sample(rate, -1));

        assertThat(choice.rate()).isEqualTo(50);
        assertThat(choice.reason()).isEqualTo("the lowest rate, with little headroom: processor load unknown");
    }
}
