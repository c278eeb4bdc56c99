package io.unidatum.exchange.audit.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReconciliationTest {
    /** The reported age must grow from start-up, or no alert would fire if the first run never finished. */
    @Test
    void shouldReportAnAgeBeforeTheFirstRunHasEnded() {
        assertThat(new Reconciliation(Duration.ZERO, null, List.of(), Set::of, false)
                        .health()
                        .toMap())
                .containsEntry("ageSeconds", 0L);
    }
}
