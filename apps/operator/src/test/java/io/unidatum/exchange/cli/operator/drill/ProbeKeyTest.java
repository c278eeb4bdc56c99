package io.unidatum.exchange.cli.operator.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ProbeKeyTest {
    private static final String SECRET = "5e".repeat(32);
    private static final String PRINTED = "API key 17 is created\nX-API-Key: 17\nsecret:    " + SECRET + "\n";

    @Test
    void shouldReadNoFurtherThanTheKey() throws IOException {
        final InputStream input = input(PRINTED + "rest");

        ProbeKey.read(input);

        assertThat(input).hasContent("rest");
    }

    @Test
    void shouldAcceptWindowsLinesAndAMissingLastOne() throws IOException {
        assertThat(ProbeKey.read(input(PRINTED.replace("\n", "\r\n")))).isNotNull();
        assertThat(ProbeKey.read(input(PRINTED.strip()))).isNotNull();
    }

    @Test
    void shouldRefuseDamagedInputWithoutQuotingIt() {
        final Random random = new Random(130);
        final int start = PRINTED.indexOf("X-API-Key");
        for (int i = 0; i < 200; i++) {
            final StringBuilder damaged = new StringBuilder(PRINTED);
            damaged.setCharAt(start + random.nextInt(PRINTED.length() - start), (char) (0x80 + random.nextInt(5)));

            assertThatThrownBy(() -> ProbeKey.read(input(damaged.toString())))
                    .isInstanceOf(UserError.class)
                    .hasMessageNotContaining("5e5e");
        }
    }

    private static InputStream input(final String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
