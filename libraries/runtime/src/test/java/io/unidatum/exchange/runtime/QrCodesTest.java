package io.unidatum.exchange.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Scanners locate a QR code by the three 7 by 7 finder patterns in its corners, and by the quiet zone around it. */
class QrCodesTest {
    private static final Pattern RUN = Pattern.compile("M(\\d+) (\\d+)h(\\d+)v1h-\\3z");

    @Test
    void shouldDrawSquaresInThreeCornersWithinAQuietZone() {
        final String text = "otpauth://totp/Exchange:ann%40example.com?secret=GEZDGNBVGY3TQOJQ&issuer=Exchange";
        final int size = QrCodes.size(text);
        final boolean[][] isDark = new boolean[size][size];
        final Matcher runs = RUN.matcher(QrCodes.path(text));
        while (runs.find()) {
            final int x = Integer.parseInt(runs.group(1));
            for (int i = 0; i < Integer.parseInt(runs.group(3)); i++) {
                isDark[Integer.parseInt(runs.group(2))][x + i] = true;
            }
        }
        for (int i = 0; i < 7; i++) {
            assertThat(isDark[4][4 + i]).isTrue();
            assertThat(isDark[4][size - 5 - i]).isTrue();
            assertThat(isDark[size - 5][4 + i]).isTrue();
        }
        for (int i = 0; i < size; i++) {
            assertThat(isDark[3][i] || isDark[i][3] || isDark[size - 4][i] || isDark[i][size - 4])
                    .isFalse();
        }
    }
}
