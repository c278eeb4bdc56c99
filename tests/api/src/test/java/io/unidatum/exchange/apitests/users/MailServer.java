package io.unidatum.exchange.apitests.users;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** A minimal SMTP server that collects messages. */
final class MailServer implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());

    MailServer() throws IOException {
        server.setSoTimeout(30_000);
    }

    String url() {
        return "smtp://127.0.0.1:" + server.getLocalPort();
    }

    /** Waits for the next message. */
    String receive() throws IOException {
        try (Socket client = server.accept();
                BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream()))) {
            final StringBuilder message = new StringBuilder();
            final OutputStream out = client.getOutputStream();
            out.write("220 mail\r\n".getBytes(StandardCharsets.US_ASCII));
            for (String line = in.readLine(); line != null && !line.equals("QUIT"); line = in.readLine()) {
                final boolean isData = line.equals("DATA");
                out.write((isData ? "354 go on\r\n" : "250 ok\r\n").getBytes(StandardCharsets.US_ASCII));
                while (isData && !".".equals(line)) {
                    line = in.readLine();
                    message.append(line).append('\n');
                }
                if (isData) {
                    out.write("250 ok\r\n".getBytes(StandardCharsets.US_ASCII));
                }
            }
            return message.toString();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
