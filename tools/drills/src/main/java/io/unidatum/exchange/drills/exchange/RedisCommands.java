package io.unidatum.exchange.drills.exchange;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** A minimal Redis client. Each command opens a new connection, because the server may have been killed. */
public final class RedisCommands {
    private static final int TIMEOUT_MS = 5_000;

    private RedisCommands() {}

    /** Executes a command that returns a single string, such as {@code GET}. A nil reply becomes an empty string. */
    public static String execute(final RunningExchange exchange, final String... words) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(exchange.host(), exchange.ports().redis()), TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            final InputStream in = new BufferedInputStream(socket.getInputStream());
            send(socket.getOutputStream(), "AUTH", exchange.secret("redis.password"));
            readReply(in);
            send(socket.getOutputStream(), words);
            return readReply(in);
        }
    }

    private static void send(final OutputStream out, final String... words) throws IOException {
        final StringBuilder text = new StringBuilder("*" + words.length + "\r\n");
        for (final String word : words) {
            text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
        }
        out.write(text.toString().getBytes(StandardCharsets.US_ASCII));
        out.flush();
    }

    private static String readReply(final InputStream in) throws IOException {
        final String first = line(in);
        if (first.startsWith("-")) {
            throw new IOException("Redis: " + first.substring(1));
        }
        if (!first.startsWith("$")) {
            return first.substring(1);
        }
        final int length = Integer.parseInt(first.substring(1));
        if (length < 0) {
            return "";
        }
        final byte[] bytes = in.readNBytes(length);
        line(in);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static String line(final InputStream in) throws IOException {
        final StringBuilder text = new StringBuilder();
        for (int c = in.read(); c != '\r'; c = in.read()) {
            if (c < 0) {
                throw new IOException("Redis closed the connection");
            }
            text.append((char) c);
        }
        in.read();
        return text.toString();
    }
}
