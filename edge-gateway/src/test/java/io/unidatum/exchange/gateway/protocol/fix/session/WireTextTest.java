package io.unidatum.exchange.gateway.protocol.fix.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import quickfix.Message;
import quickfix.field.Text;

class WireTextTest {
    @Test
    void shouldKeepLengthAndChecksumCorrectForAnyText() throws Exception {
        final Message message = new Message("8=FIX.4.4\u00019=5\u000135=5\u000110=000\u0001", false);
        message.setString(Text.FIELD, "f\u00fcr 5 \u20ac\u2026 \ud83d\ude00");
        final String sent = new String(WireText.bytes(message.toString()), StandardCharsets.ISO_8859_1);
        // Parsing verifies both BodyLength and CheckSum.
        assertThat(new Message(sent).getString(Text.FIELD)).isEqualTo("f\u00fcr 5 ?? ??");
    }
}
