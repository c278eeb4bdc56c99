package io.unidatum.exchange.gateway.protocol.fix.message;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.MsgType;
import quickfix.field.OrdStatus;

class StandardMessagesTest {
    /** The codes mean: price off tick, rate limited, in doubt, unknown order, and closed order. */
    @ParameterizedTest
    @CsvSource({"-1013, 0", "-1015, 0", "-1007, 0", "-2013, 8", "-2011, 8"})
    void shouldNotReportAnOrderAsRejectedThatStaysOpen(final int errorCode, final char status) throws FieldNotFound {
        final Message reject = new Message();
        reject.getHeader().setString(MsgType.FIELD, MsgType.ORDER_CANCEL_REJECT);
        reject.setInt(Tags.ERROR_CODE, errorCode);

        StandardMessages.reduce(reject);

        assertThat(reject.getChar(OrdStatus.FIELD)).isEqualTo(status);
        assertThat(reject.isSetField(Tags.ERROR_CODE)).isFalse();
    }

    @Test
    void shouldGiveANoticeTheTextThatTheStandardRequires() {
        final Message news = Notices.clusterBack();

        StandardMessages.reduce(news);

        assertThat(news.toString()).contains("\u000133=1\u000158=CLUSTER_BACK");
    }
}
