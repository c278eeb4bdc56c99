package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.core.auth.ApiKeyDirectory;
import io.unidatum.exchange.gateway.core.auth.KeyCheck;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks that sub-accounts cannot be used to multiply a gateway's per-account limits. */
class FirmLimitsTest {
    private final ApiKeyDirectory keys = new ApiKeyDirectory();

    FirmLimitsTest() {
        LongStream.of(2001, 2002, 2003).forEach(sub -> keys.putSubAccount(sub, 1001));
    }

    @Test
    void shouldShareOrdersASecond() {
        final OrderRateLimit limit = new OrderRateLimit(100, 1, keys::firmOf, () -> 0);
        assertThat(limit.tryAdmit(2001, 1)).isEqualTo(AdmissionResult.ADMITTED);
        assertThat(List.of(limit.tryAdmit(2002, 1), limit.tryAdmit(1001, 1)))
                .contains(AdmissionResult.FIRM_RATE_LIMITED);
        assertThat(limit.tryAdmit(1002, 1)).isEqualTo(AdmissionResult.ADMITTED);
    }

    @Test
    void shouldHaveTheSessionsOfThreeAccounts() {
        final KeyCheck check = new KeyCheck(null, keys, () -> 0);
        assertThat(check.hasRoomInFirm(2003, LongStream.of(1001, 2001, 1002), 1))
                .isTrue();
        assertThat(check.hasRoomInFirm(2003, LongStream.of(1001, 2001, 2002), 1))
                .isFalse();
        assertThat(check.hasRoomInFirm(1002, LongStream.of(1001, 2001, 2002), 1))
                .isTrue();
    }
}
