package io.unidatum.exchange.gateway.protocol.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.sbe.session.RejectDecoder;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class RejectTextsTest {
    @Test
    void shouldGiveEveryRejectATextOfItsOwn() {
        final List<String> texts = new ArrayList<>();
        for (final RejectCode code : EnumSet.complementOf(EnumSet.of(RejectCode.NULL_VAL, RejectCode.SBE_UNKNOWN))) {
            texts.add(RejectTexts.of(code));
        }
        texts.add(RejectTexts.ORDER_TOO_SMALL);

        assertThat(texts)
                .doesNotHaveDuplicates()
                .allSatisfy(text -> assertThat(text).isNotBlank().hasSizeLessThanOrEqualTo(RejectDecoder.textLength()));
    }
}
