package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A low-level FIX client that can also send invalid messages. Messages are strings with {@code |} as the field
 * separator. Not thread safe.
 */
public final class RawFixClient implements AutoCloseable {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS", Locale.ROOT);
    private static final int TIMEOUT_MS = 60_000;

    private final Socket socket;
    private final InputStream in;
    private final String name;
    private int next = 1;

    public RawFixClient(final int port, final String name) {
        this.name = name;
        try {
            socket = new Socket("127.0.0.1", port);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MS);
            in = new BufferedInputStream(socket.getInputStream());
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Logs on to a test account with a sequence reset, and returns the response. */
    public String logOn(final long account) {
        return logOn(account, "141=Y|");
    }

    /** Logs on with extra fields, and returns the response. */
    public String logOn(final long account, final String fields) {
        send("35=A|", "98=0|108=30|553=" + account + "|" + fields);
        return read();
    }

    /** Returns the next outgoing MsgSeqNum. */
    public int next() {
        return next;
    }

    public void next(final int number) {
        next = number;
    }

    /** Sends a message with a valid header. */
    public void send(final String type, final String body) {
        sendText(frame(type, body));
    }

    /** Returns the text of the next message, so that several can be sent in one write. */
    public String frame(final String type, final String body) {
        return framed("FIX.4.4", type + header(next++) + body);
    }

    public String header(final int number) {
        return "34=" + number + "|49=" + name + "|52=" + now() + "|56=SPOT|";
    }

    public static String now() {
        return time(0);
    }

    public static String time(final long secondsFromNow) {
        return TIME.format(LocalDateTime.now(ZoneOffset.UTC).plusSeconds(secondsFromNow));
    }

    /** Sends the fields with a correct BodyLength and CheckSum. */
    public void send(final String fields) {
        sendText(framed("FIX.4.4", fields));
    }

    public static String framed(final String version, final String fields) {
        final String text = "8=" + version + "|9=" + fields.length() + "|" + fields;
        return text + String.format(Locale.ROOT, "10=%03d|", sum(text));
    }

    private static int sum(final String text) {
        return text.replace('|', '\u0001').chars().sum() % 256;
    }

    /** Sends the text without any framing. */
    public void sendText(final String text) {
        try {
            socket.getOutputStream().write(text.replace('|', '\u0001').getBytes(StandardCharsets.ISO_8859_1));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Waits for the next message; null if the connection was closed. */
    public String read() {
        final StringBuilder text = new StringBuilder();
        try {
            while (!isWhole(text)) {
                final int character = in.read();
                if (character < 0) {
                    return null;
                }
                text.append(character == 1 ? '|' : (char) character);
            }
        } catch (final SocketTimeoutException ex) {
            throw new AssertionError("nothing came but " + text, ex);
        } catch (final IOException ex) {
            return null;
        }
        final String fields = text.substring(0, text.length() - "10=000|".length());
        assertThat(text.toString()).isEqualTo(fields + String.format(Locale.ROOT, "10=%03d|", sum(fields)));
        return text.toString();
    }

    /** Whether the text ends with a CheckSum field. */
    private static boolean isWhole(final StringBuilder text) {
        final int checksum = text.length() - "|10=000|".length();
        return checksum >= 0
                && text.charAt(text.length() - 1) == '|'
                && text.substring(checksum).matches("\\|10=[0-9]{3}\\|");
    }

    /** Waits for a message of the given type, discarding all others. */
    public String read(final String type) {
        String message = read();
        while (message != null && !field(message, 35).equals(type)) {
            message = read();
        }
        return message;
    }

    /** Sends a TestRequest, and returns everything received before its Heartbeat. */
    public String echo() {
        final String id = "echo" + next;
        send("35=1|", "112=" + id + "|");
        final StringBuilder before = new StringBuilder();
        String message = read();
        while (message != null && !message.contains("|112=" + id + "|")) {
            before.append(message).append('\n');
            message = read();
        }
        return message == null ? before + "closed" : before.toString();
    }

    public static String field(final String message, final int tag) {
        final Matcher matcher = Pattern.compile("\\|" + tag + "=([^|]*)\\|").matcher(message);
        return matcher.find() ? matcher.group(1) : "";
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
