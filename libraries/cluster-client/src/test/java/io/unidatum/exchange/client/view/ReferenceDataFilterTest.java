package io.unidatum.exchange.client.view;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.history.RandomHistory;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.testing.property.Property;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReferenceDataFilterTest {
    @Test
    void shouldKeepAllReferenceDataAndNoAccounts() {
        Property.tries(5).check(seeds(), seed -> {
            final ExchangeView whole = new ExchangeView();
            final ReferenceDataFilter fromEvents = new ReferenceDataFilter();
            final ReferenceDataFilter fromImage = new ReferenceDataFilter();
            final FrameDelivery events = new FrameDelivery();
            events.to(whole);
            events.to(fromEvents);
            final RandomHistory history = new RandomHistory(seed, EncodingVersions.LAST, events);
            history.run(400);
            FrameDelivery.snapshot(history.machine(), fromImage);

            for (final ExchangeView view : List.of(fromEvents.view(), fromImage.view())) {
                assertThat(referenceData(view)).isEqualTo(referenceData(whole));
                assertThat(view.encodingVersion()).isEqualTo(EncodingVersions.LAST);
                assertThat(view.accounts()).isEmpty();
            }
        });
    }

    private static List<String> referenceData(final ExchangeView view) {
        return ViewText.of(view).stream()
                .filter(line -> !line.matches("( |account|ApiKey).*"))
                .map(line -> line.replaceFirst(" sequence [0-9]+ last", " last"))
                .toList();
    }
}
