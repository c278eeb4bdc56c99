package io.unidatum.exchange.cli.base;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.EncoderBase;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes each log event as a line of JSON with the fields {@code time}, {@code level}, {@code thread}, {@code logger}
 * and {@code message}. Each {@code name=value} pair in the message, such as {@code event} or {@code request_id}, also
 * becomes a field.
 */
final class JsonLogEncoder extends EncoderBase<ILoggingEvent> {
    private static final Pattern FIELD = Pattern.compile("(?<![\\w.=])([A-Za-z_]\\w*)=(?:\"([^\"]*)\"|([^\\s,]+))");
    private static final byte[] NOTHING = new byte[0];

    private final JsonFactory json = new JsonFactory();
    private final ThrowableProxyConverter stackTrace = new ThrowableProxyConverter();

    @Override
    public void start() {
        stackTrace.start();
        super.start();
    }

    @Override
    public byte[] headerBytes() {
        return NOTHING;
    }

    @Override
    public byte[] encode(final ILoggingEvent event) {
        final ByteArrayOutputStream line = new ByteArrayOutputStream(256);
        try (JsonGenerator generator = json.createGenerator(line)) {
            generator.writeStartObject();
            final Set<String> written = new HashSet<>();
            field(generator, written, "time", event.getInstant().toString());
            field(generator, written, "level", event.getLevel().toString());
            field(generator, written, "thread", event.getThreadName());
            field(generator, written, "logger", event.getLoggerName());
            field(generator, written, "message", event.getFormattedMessage());
            if (event.getThrowableProxy() != null) {
                field(generator, written, "exception", stackTrace.convert(event));
            }
            final Matcher fields = FIELD.matcher(event.getFormattedMessage());
            while (fields.find()) {
                field(generator, written, fields.group(1), fields.group(fields.group(2) == null ? 3 : 2));
            }
            generator.writeEndObject();
            generator.writeRaw('\n');
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        return line.toByteArray();
    }

    @Override
    public byte[] footerBytes() {
        return NOTHING;
    }

    private static void field(
            final JsonGenerator generator, final Set<String> written, final String name, final String value)
            throws IOException {
        if (written.add(name)) {
            generator.writeStringField(name, value);
        }
    }
}
