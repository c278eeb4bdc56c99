package io.unidatum.exchange.benchmarks.curve;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.path.Throughput;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class ChartTest {
    @Test
    void shouldPlotLoadLinearlyAndLatencyLogarithmically() throws Exception {
        final Element svg = draw(step(50, 1_000), step(100, 10_000), step(200, 99_900));

        final NodeList lines = svg.getElementsByTagName("polyline");
        assertThat(lines.getLength()).isEqualTo(3);
        assertThat(((Element) lines.item(0)).getAttribute("points")).isEqualTo("144,256 218,154 366,52");
        assertThat(svg.getTextContent().lines()).containsSubsequence("1 ms", "10 ms", "100 ms", "0", "500", "2,000");
    }

    @Test
    void shouldCoverTheWholeRangeOfASample() throws Exception {
        final Element svg = draw(step(10, 0), step(50, 60_000_000));

        assertThat(svg.getTextContent().lines()).containsSubsequence("10 µs", "1 ms", "100 s");
    }

    private static Element draw(final CurvePoint... steps) throws Exception {
        final String svg = Chart.draw(Map.of(Protocol.REST, List.of(steps)));
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(svg)))
                .getDocumentElement();
    }

    private static CurvePoint step(final int percent, final long micros) {
        final Sample sample = new Sample();
        sample.answered(true);
        sample.latency(TimeUnit.MICROSECONDS.toNanos(micros));
        return new CurvePoint(percent, new ClosedLoopRates(1_000, 1_000), new Throughput(sample, 0), 0);
    }
}
