package io.unidatum.exchange.gateway.protocol.fix.message;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.UtcTimestampPrecision;

/**
 * A message of any type. Its header spares most calls of {@code DateTimeFormatter}, which QuickFIX/J would otherwise
 * make for each reading and writing of SendingTime. It is public because {@link Message#clone} creates it by
 * reflection. Not thread safe.
 */
public final class PlainMessage extends Message {
    private static final long serialVersionUID = 1L;
    private static final LocalDateTime EPOCH = LocalDateTime.ofEpochSecond(0, 0, ZoneOffset.UTC);

    @Override
    protected Header newHeader() {
        return new TimedHeader();
    }

    private static final class TimedHeader extends Header {
        private static final long serialVersionUID = 1L;

        private String parsedText;
        private LocalDateTime parsed;

        @Override
        public LocalDateTime getUtcTimeStamp(final int field) throws FieldNotFound {
            final String text = getString(field);
            if (!text.equals(parsedText)) {
                parsed = super.getUtcTimeStamp(field);
                parsedText = text;
            }
            return parsed;
        }

        @Override
        public void setUtcTimeStamp(final int field, final LocalDateTime time, final UtcTimestampPrecision precision) {
            if (precision == UtcTimestampPrecision.MICROS) {
                FixValues.putTime(this, field, ChronoUnit.NANOS.between(EPOCH, time));
            } else {
                super.setUtcTimeStamp(field, time, precision);
            }
        }
    }
}
