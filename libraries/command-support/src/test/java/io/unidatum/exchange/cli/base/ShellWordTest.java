package io.unidatum.exchange.cli.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShellWordTest {
    @Test
    void shouldQuoteOnlyWhatAShellWouldChange() {
        assertThat(ShellWord.of("/srv/exchange-1/data")).isEqualTo("/srv/exchange-1/data");
        assertThat(ShellWord.of("/srv/Ann's $exchange")).isEqualTo("'/srv/Ann'\\''s $exchange'");
        assertThat(ShellWord.of("")).isEqualTo("''");
    }
}
