package io.unidatum.exchange.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class OneTimeCodesTest {
    /** People's apps and their printed recovery codes hold this text. */
    @Test
    void shouldEncodeSecretsAsEveryReleaseHas() {
        assertThat(OneTimeCodes.base32(HexFormat.of().parseHex("c8ed12375c81a6cbf0153a5f84a9cef3183d6287")))
                .isEqualTo("ZDWREN24QGTMX4AVHJPYJKOO6MMD2YUH");
        assertThat(OneTimeCodes.base32(HexFormat.of().parseHex("c8ed12375c81a6cbf015")))
                .isEqualTo("ZDWREN24QGTMX4AV");
    }
}
