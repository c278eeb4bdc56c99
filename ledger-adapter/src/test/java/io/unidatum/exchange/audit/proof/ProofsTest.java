package io.unidatum.exchange.audit.proof;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.ledger.fence.Terms;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProofsTest {
    @Test
    void shouldBeOverdueOnlyIfThisAdapterOwesAStatement() {
        final ProofContext context = new ProofContext();
        try (Proofs proofs = new Proofs(context)) {
            final long nowNs = System.nanoTime();
            final long inThreeHoursNs = nowNs + Duration.ofHours(3).toNanos();
            assertThat(proofs.overdueSeconds(inThreeHoursNs)).isNaN();

            context.interval = Duration.ofHours(2);
            assertThat(proofs.overdueSeconds(nowNs)).isZero();
            assertThat(proofs.overdueSeconds(inThreeHoursNs)).isBetween(3600.0, 7200.0);

            proofs.terms(new Terms());
            assertThat(proofs.overdueSeconds(inThreeHoursNs)).isNaN();
        }
    }
}
