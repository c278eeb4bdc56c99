package io.unidatum.exchange.drills.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ExpectationsTest {
    private final Expectations expectations = Expectations.of(List.of("acknowledged"));

    @Test
    void shouldLetAnOperationInDoubtTakeEffectAtMostOnce() {
        expectations.onSent("doubt");

        assertThat(expectations.violations(List.of("acknowledged"))).isEmpty();
        assertThat(expectations.violations(List.of("acknowledged", "doubt"))).isEmpty();
        assertThat(expectations.violations(List.of("acknowledged", "doubt", "doubt")))
                .containsExactly("doubt occurs 2 times");
    }

    @Test
    void shouldFindLostRefusedAndUnexpectedOperations() {
        expectations.onSent("refused");
        expectations.onRefused("refused");

        assertThat(expectations.violations(List.of("refused", "stranger")))
                .containsExactly(
                        "acknowledged is lost", "refused was refused, but took effect", "stranger is unexpected");
    }
}
