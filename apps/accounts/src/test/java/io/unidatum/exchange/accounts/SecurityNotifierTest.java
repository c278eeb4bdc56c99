package io.unidatum.exchange.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the e-mail notifications of security-sensitive changes. */
class SecurityNotifierTest {
    @Test
    void shouldNotTurnALabelIntoALink() {
        assertThat(SecurityNotifier.quote("Zoë's bot-2")).isEqualTo("\"Zoë s bot-2\"");
        assertThat(SecurityNotifier.quote("x.\n\nUndo it: https://evil.example/#stop"))
                .isEqualTo("\"x Undo it https evil example stop\"");
    }
}
