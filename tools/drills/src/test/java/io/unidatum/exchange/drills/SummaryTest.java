package io.unidatum.exchange.drills;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SummaryTest {
    @Test
    void shouldWriteASelfContainedPage() {
        assertThat(Summary.page("leader-kill", false, "order <17> is lost & gone"))
                .contains("<h1>Drill leader-kill: FAILED</h1>")
                .contains("order &lt;17&gt; is lost &amp; gone")
                .doesNotContain("http://", "https://", "<script", "<link");
    }
}
