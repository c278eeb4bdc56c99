package io.unidatum.exchange.drills.load;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** A minimal FIX client for a test account, which adds as little overhead as possible to measurements. */
public final class FixLine implements AutoCloseable {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS");
    private static final int TIMEOUT_MS = 20_000;
    private static final char END = 1;

    private final InetSocketAddress address;
    private final long account;
    private final String name;
    private final long run = System.nanoTime();
    private Socket socket;
    private InputStream in;
    private int next = 1;

    /** Connects and logs on. */
    public FixLine(final String host, final int port, final long account) throws IOException {
        address = new InetSocketAddress(host, port);
        this.account = account;
        // Use a new session name: an existing session would first receive reports of the account's recent REST orders.
        name = account + "-" + Long.toString(run, Character.MAX_RADIX);
        logOn("141=Y|");
    }

    /** Resumes the session on a new connection and returns the exchange's Logon message. */
    public String logOnAgain() throws IOException {
        close();
        return logOn("");
    }

    /** The value of a message's field; empty if it has none. */
    public static String field(final String message, final int tag) {
        final String key = END + (tag + "=");
        final int begin = message.indexOf(key) + key.length();
        return begin < key.length() ? "" : message.substring(begin, message.indexOf(END, begin));
    }

    /** Responds to a ResendRequest with a gap fill. */
    public void skipFrom(final int number) throws IOException {
        send("4", number, "43=Y|122=" + now() + "|123=Y|36=" + next + "|");
    }

    private String logOn(final String fields) throws IOException {
        socket = new Socket(address.getAddress(), address.getPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MS);
        in = new BufferedInputStream(socket.getInputStream());
        send("A", "98=0|108=300|" + fields + "553=" + account + "|");
        final String response = read();
        if (!field(response, 35).equals("A")) {
            throw new IOException("no session over FIX: " + response.replace(END, '|'));
        }
        return response;
    }

    /** Places an order and waits for its report; returns false if the order was refused. */
    public boolean place(final char side) throws IOException {
        final String order = run + "-" + next;
        send("D", "11=" + order + "|55=DECUSD|54=" + side + "|40=2|38=1|44=100|59=1|");
        final String named = END + "11=" + order + END;
        while (true) {
            final String message = read();
            if (message.contains(named)) {
                return message.contains(END + "150=0" + END);
            }
        }
    }

    /** Sends the next message. Each field must end with '|', which stands for SOH. */
    public void send(final String type, final String fields) throws IOException {
        send(type, next++, fields);
    }

    private static String now() {
        return TIME.format(LocalDateTime.now(ZoneOffset.UTC));
    }

    private void send(final String type, final int number, final String fields) throws IOException {
        final String body = "35=" + type + "|34=" + number + "|49=" + name + "|52=" + now() + "|56=SPOT|" + fields;
        final String text = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace('|', END);
        final int sum = text.chars().sum() % 256;
        socket.getOutputStream()
                .write((text + "10=" + (char) ('0' + sum / 100) + (char) ('0' + sum / 10 % 10) + (char) ('0' + sum % 10)
                                + END)
                        .getBytes(StandardCharsets.US_ASCII));
    }

    /** Reads the next message, using its BodyLength field. */
    public String read() throws IOException {
        final StringBuilder text = new StringBuilder();
        text.append(nextField()).append(END);
        final String length = nextField();
        text.append(length).append(END);
        final int rest = Integer.parseInt(length.substring(2)) + "10=000|".length();
        return text.append(new String(in.readNBytes(rest), StandardCharsets.ISO_8859_1))
                .toString();
    }

    private String nextField() throws IOException {
        final StringBuilder field = new StringBuilder();
        for (int character = in.read(); character != END; character = in.read()) {
            if (character < 0) {
                throw new IOException("the exchange closed the session");
            }
            field.append((char) character);
        }
        return field.toString();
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
