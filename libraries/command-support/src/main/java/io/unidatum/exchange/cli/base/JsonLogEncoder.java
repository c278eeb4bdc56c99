package io.unidatum.exchange.cli.base;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.EncoderBase;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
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
        final ObjectNode line = JsonNodeFactory.instance.objectNode();
        line.put("time", event.getInstant().toString());
        line.put("level", event.getLevel().toString());
        line.put("thread", event.getThreadName());
        line.put("logger", event.getLoggerName());
        line.put("message", event.getFormattedMessage());
        if (event.getThrowableProxy() != null) {
            line.put("exception", stackTrace.convert(event));
        }
        final Matcher fields = FIELD.matcher(event.getFormattedMessage());
        while (fields.find()) {
            line.putIfAbsent(fields.group(1), line.textNode(fields.group(fields.group(2) == null ? 3 : 2)));
        }
        return (line + "\n").getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] footerBytes() {
        return NOTHING;
    }
}
