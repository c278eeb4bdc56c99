package io.unidatum.exchange.client.view;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.history.RandomHistory;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import org.junit.jupiter.api.Test;

/** Tests the view with random commands of every kind, in both encoding versions. */
@Slow
class ViewOfEverythingTest {
    @Test
    void shouldMatchTheStateMachineInAShortRun() {
        Property.tries(2).check(seeds(), seed -> check(seed, EncodingVersions.LAST));
    }

    @Test
    void shouldMatchTheStateMachine() {
        Property.tries(23).check(seeds(), seed -> check(seed, EncodingVersions.LAST));
    }

    @Test
    void shouldMatchTheStateMachineBeforeTheSwitchToEncodingVersion3() {
        Property.tries(5).check(seeds(), seed -> check(seed, 2));
    }

    @Test
    void shouldMatchTheStateMachineBeforeTheSwitchToEncodingVersion2() {
        Property.tries(5).check(seeds(), seed -> check(seed, 1));
    }

    /** Most trailing stops live for only a few steps, so the other tests rarely see one that has moved. */
    @Test
    void shouldMoveTrailingStopsAsTheStateMachineDoes() {
        Property.tries(10).check(seeds(), seed -> check(seed, EncodingVersions.LAST, 200, 5));
    }

    private static void check(final long seed, final int encodingVersion) {
        check(seed, encodingVersion, 4, 150);
    }

    private static void check(final long seed, final int encodingVersion, final int rounds, final int steps) {
        final ExchangeView fromTheBeginning = new ExchangeView();
        final FrameDelivery events = new FrameDelivery();
        events.to(fromTheBeginning);
        final RandomHistory history = new RandomHistory(seed, encodingVersion, events);
        ExchangeView fromAnImage = null;
        for (int i = 0; i < rounds; i++) {
            history.run(steps);
            final ExchangeView image = new ExchangeView();
            FrameDelivery.snapshot(history.machine(), image);
            assertThat(ViewText.of(fromTheBeginning)).isEqualTo(ViewText.of(image));
            if (fromAnImage == null) {
                fromAnImage = image;
                events.to(image);
            } else {
                assertThat(ViewText.of(fromAnImage)).isEqualTo(ViewText.of(image));
            }
        }
        assertThat(history.accepted()).isNotEmpty();
    }
}
