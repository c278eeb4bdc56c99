package io.unidatum.exchange.runtime.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.runtime.verdict.Acknowledgements.Gap;
import org.junit.jupiter.api.Test;

class AcknowledgementsTest {
    private static final long MS = 1_000_000;

    private final Acknowledgements acknowledgements = new Acknowledgements();

    @Test
    void shouldBeginTheGapWithTheFault() {
        order(1_100, 1_900);
        order(1_200, 1_950);
        assertThat(acknowledgements.longestGap(1_000 * MS)).isEqualTo(new Gap(0, 900));
    }

    @Test
    void shouldNotCountOrdersThatWereInFlight() {
        order(999, 1_050);
        order(1_010, 1_400);
        order(1_020, 1_500);
        assertThat(acknowledgements.longestGap(1_000 * MS)).isEqualTo(new Gap(0, 400));
    }

    @Test
    void shouldFindALaterGapThatIsLonger() {
        order(1_010, 1_020);
        order(1_020, 1_700);
        order(1_030, 1_710);
        assertThat(acknowledgements.longestGap(1_000 * MS)).isEqualTo(new Gap(20, 680));
    }

    private void order(final long fromMs, final long toMs) {
        acknowledgements.add(fromMs * MS, toMs * MS);
    }
}
