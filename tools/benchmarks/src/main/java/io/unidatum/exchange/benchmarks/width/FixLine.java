package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.gateway.protocol.rest.Reply;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A FIX session that sends the fields of each request as they are written, with {@code |} for SOH. A FIX engine would
 * need the dictionaries to order the fields of repeating groups. Not thread safe.
 */
final class FixLine implements Line {
    private static final char SOH = 1;
    private static final String BEGIN = "8=FIX.4.4|9=";
    private static final int CHECKSUM_LENGTH = "10=000|".length();
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    /** The rejects of each kind of request, and a logout. */
    private static final Pattern FAILURE = Pattern.compile("\\|(35=([359jY]|XAR)|150=8|531=0|560=[^0]|431=7)\\|");

    /** An existing session would first receive the reports of what the account has done over other interfaces. */
    private final String name = Long.toString(System.nanoTime(), Character.MAX_RADIX);

    private final Socket socket;
    private final InputStream input;
    private int number;

    private FixLine(final Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        input = new BufferedInputStream(socket.getInputStream());
    }

    static FixLine logOn(final String host, final int port, final ApiKey key) throws IOException {
        final FixLine line = new FixLine(new Socket(host, port));
        final String time = TIME.format(Instant.now());
        final String signature = key.sign(("A|" + line.name + "|SPOT|1|" + time).replace('|', SOH));
        line.call("35=A|98=0|108=300|141=Y|553=" + key.id() + "|554=" + signature, time, Pattern.compile("\\|35=A\\|"));

        return line;
    }

    @Override
    public Reply call(final String request, final Pattern last) throws IOException {
        return call(request, TIME.format(Instant.now()), last);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private Reply call(final String request, final String time, final Pattern last) throws IOException {
        final byte[] encoded = encode(request, time);
        final long startNs = System.nanoTime();
        socket.getOutputStream().write(encoded);

        long bytes = 0;
        while (System.nanoTime() - startNs < TIMEOUT.toNanos()) {
            final String message = read();
            final long ns = System.nanoTime() - startNs;
            if (FAILURE.matcher(message).find()) {
                throw new IOException(message);
            }

            bytes += message.length();
            if (last.matcher(message).find()) {
                return new Reply(ns, message, bytes);
            }
        }

        throw new IOException("no message matches " + last);
    }

    private byte[] encode(final String request, final String time) {
        final String[] typeAndRest = request.split("\\|", 2);
        final String body =
                typeAndRest[0] + "|34=" + ++number + "|49=" + name + "|52=" + time + "|56=SPOT|" + typeAndRest[1] + "|";
        final String message = (BEGIN + body.length() + "|" + body).replace('|', SOH);
        final String checksum =
                String.format(Locale.ROOT, "10=%03d%c", message.chars().sum() % 256, SOH);

        return (message + checksum).getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the next message from the delimiter after its length on. */
    private String read() throws IOException {
        input.skipNBytes(BEGIN.length());
        int length = 0;
        for (int digit = input.read(); digit != SOH; digit = input.read()) {
            if (digit < 0) {
                throw new EOFException("the gateway has closed the session");
            }
            length = 10 * length + digit - '0';
        }

        return "|"
                + new String(input.readNBytes(length + CHECKSUM_LENGTH), StandardCharsets.US_ASCII).replace(SOH, '|');
    }
}
