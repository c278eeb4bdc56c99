package io.unidatum.exchange.runtime.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ReportPageTest {
    @Test
    void shouldWriteASelfContainedPage() {
        final ReportPage page = new ReportPage("leader-kill", DrillOutcome.FAILED)
                .table(Map.of("Fault", "echo 100%s </td><script>"))
                .section("Log", "order <17> is lost & gone");

        assertThat(page.html())
                .contains("<h1>Drill leader-kill: FAILED</h1>")
                .contains("echo 100%s &lt;/td&gt;&lt;script&gt;", "order &lt;17&gt; is lost &amp; gone")
                .doesNotContain("http://", "https://", "<script", "<link");
    }

    @Test
    void shouldHeadlineAnUnjudgedRun() {
        assertThat(new ReportPage("live", DrillOutcome.UNKNOWN).html()).contains("<h1>Drill live: UNKNOWN");
    }
}
