package io.unidatum.exchange.runtime.site;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EnrolmentTest {
    @Test
    void shouldLetAnUnusedPermitLapse() {
        final Enrolment enrolment = new Enrolment();
        assertThat(enrolment.isPermitted(0)).isFalse();

        enrolment.permitOneSite(0);

        assertThat(enrolment.isPermitted(Enrolment.PERMIT_LENGTH.toNanos() - 1)).isTrue();
        assertThat(enrolment.isPermitted(Enrolment.PERMIT_LENGTH.toNanos())).isFalse();
    }
}
