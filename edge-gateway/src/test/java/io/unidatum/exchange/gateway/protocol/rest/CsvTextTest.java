package io.unidatum.exchange.gateway.protocol.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class CsvTextTest {
    @Test
    void shouldPreserveTheTypesOfTextAndNumbers() {
        final CsvText csv = new CsvText(ZoneId.of("Europe/Berlin")).header("a", "b");
        csv.text("=1+1")
                .text("+49")
                .text("-x")
                .text("@sum")
                .text("\tx")
                .amount(-10_050_000_000L)
                .end();
        csv.text("a,\"b\"").text(null).text("DEC/USD").id(-1).end();
        csv.time(1_767_323_045_678_901_000L).time(0).end();

        assertThat(csv.take())
                .isEqualTo("a,b\r\n'=1+1,'+49,'-x,'@sum,'\tx,-100.5\r\n"
                        + "\"a,\"\"b\"\"\",,DEC/USD,18446744073709551615\r\n"
                        + "2026-01-02 04:04:05.678,2026-01-02T03:04:05.678901Z,,\r\n");
        assertThat(csv.take()).isEmpty();
    }
}
