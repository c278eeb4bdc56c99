package io.unidatum.exchange.gateway.protocol.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.ZoneId;
import java.util.stream.Stream;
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

    @Test
    void shouldKeepNamesAsTextAndLargeSumsAsNumbers() {
        final CsvText csv = new CsvText(ZoneId.of("UTC"));
        Stream.of("=A1", "007", "1e5", "1/2", "2026-01", "1INCH", null).forEach(csv::name);
        csv.amount(BigInteger.TEN.pow(20).negate()).end();

        assertThat(csv.take()).isEqualTo("'=A1,'007,'1e5,'1/2,'2026-01,1INCH,,-1000000000000\r\n");
    }
}
