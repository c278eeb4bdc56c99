package io.unidatum.exchange.gateway.protocol.fix.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.UtcTimestampPrecision;
import quickfix.field.SendingTime;
import quickfix.field.converter.UtcTimestampConverter;

class PlainMessageTest {
    private final Message.Header header = new PlainMessage().getHeader();

    @ParameterizedTest
    @ValueSource(strings = {"1970-01-01T00:00", "2028-02-29T01:02:03.000004", "2199-12-31T23:59:59.999999999"})
    void shouldWriteTimesAsQuickFixDoes(final LocalDateTime time) throws FieldNotFound {
        for (final UtcTimestampPrecision precision : UtcTimestampPrecision.values()) {
            header.setUtcTimeStamp(SendingTime.FIELD, time, precision);

            assertThat(header.getString(SendingTime.FIELD)).isEqualTo(UtcTimestampConverter.convert(time, precision));
        }
    }

    @Test
    void shouldParseATimeOnlyOnceUnlessItChanges() throws FieldNotFound {
        header.setString(SendingTime.FIELD, "20280229-01:02:03");
        assertThat(header.getUtcTimeStamp(SendingTime.FIELD)).isSameAs(header.getUtcTimeStamp(SendingTime.FIELD));

        header.setString(SendingTime.FIELD, "20280229-01:02:04.005");
        assertThat(header.getUtcTimeStamp(SendingTime.FIELD)).isEqualTo("2028-02-29T01:02:04.005");

        header.setString(SendingTime.FIELD, "20281329-01:02:04");
        assertThatThrownBy(() -> header.getUtcTimeStamp(SendingTime.FIELD)).isInstanceOf(FieldException.class);
    }
}
