package io.unidatum.exchange.client.journal;

import static io.unidatum.exchange.testing.property.Generators.integers;
import static io.unidatum.exchange.testing.property.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.testing.property.Property;
import org.junit.jupiter.api.Test;

class TermSearchTest {
    private static final long TERM = JournalLayout.TERM_LENGTH;

    @Test
    void shouldFindTheLastPositionAtOrBeforeTheSequence() {
        Property.tries(2_000).check(inputs -> {
            final long firstTerm = inputs.draw("firstTerm", longs(0, 50));
            final int startInTerm = inputs.draw("startInTerm", integers(0, 3));
            final int terms = inputs.draw("terms", integers(0, 70));
            final long wanted = inputs.draw("wanted", longs(1, 8_000));

            // There are 32 events per term, so the sequence can be computed from the position.
            final long start = firstTerm * TERM + startInTerm * TERM / 4;
            final long recorded = start + terms * TERM / 2 + 32;
            final TermSearch search = new TermSearch(start, recorded, wanted);
            int probes = 0;
            while (!search.isDone() && !search.isTooLate()) {
                final long probe = search.probePosition();
                assertThat(probe).isBetween(start, recorded - 1);
                search.onFirstSequence(sequenceAt(probe));
                probes++;
            }

            assertThat(probes).isLessThanOrEqualTo(8);
            assertThat(search.isTooLate()).isEqualTo(sequenceAt(start) > wanted);
            if (!search.isTooLate()) {
                final long found = search.probePosition();
                final long nextPlace = (found / TERM + 1) * TERM;
                assertThat(sequenceAt(found)).isLessThanOrEqualTo(wanted);
                assertThat(nextPlace >= recorded || sequenceAt(nextPlace) > wanted)
                        .isTrue();
            }
        });
    }

    private static long sequenceAt(final long position) {
        return position / (TERM / 32) + 1;
    }
}
