package io.unidatum.exchange.testing;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/** An HTTP server on the loopback interface that never completes a response. */
public final class StallingServer implements AutoCloseable {
    private static final String HEADERS = "HTTP/1.1 200 OK\r\nContent-Length: 1000000000000\r\n\r\n";

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final AtomicLong requests = new AtomicLong();
    private final Mode mode;

    /** How the server responds. */
    public enum Mode {
        SILENT("", 0, 0),
        HEADERS_ONLY(HEADERS, 0, 0),
        DRIPS_HEADERS("HTTP/1.1 200 OK\r\nServer: ", 1, 20),
        DRIPS_BODY(HEADERS, 1, 20),
        FLOODS(HEADERS, 16_384, 0);

        private final String start;
        private final int bytesPerWrite;
        private final long pauseMs;

        Mode(final String start, final int bytesPerWrite, final long pauseMs) {
            this.start = start;
            this.bytesPerWrite = bytesPerWrite;
            this.pauseMs = pauseMs;
        }
    }

    public StallingServer(final Mode mode) throws IOException {
        this.mode = mode;
        threads.submit(this::accept);
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + server.getLocalPort());
    }

    public long requests() {
        return requests.get();
    }

    /** Counts the connections that carried a request, and that the client has not closed. */
    public int openConnections() {
        return open.size();
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
        for (final Socket socket : open) {
            socket.close();
        }
    }

    private Void accept() throws IOException {
        while (true) {
            final Socket socket = server.accept();
            threads.submit(() -> respond(socket));
        }
    }

    private Void respond(final Socket socket) throws IOException, InterruptedException {
        try (socket) {
            if (socket.getInputStream().read() >= 0) {
                open.add(socket);
                requests.incrementAndGet();
                final OutputStream out = socket.getOutputStream();
                out.write(mode.start.getBytes(StandardCharsets.US_ASCII));
                while (mode.bytesPerWrite > 0) {
                    out.write(" ".repeat(mode.bytesPerWrite).getBytes(StandardCharsets.US_ASCII));
                    Thread.sleep(mode.pauseMs);
                }
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            }
            return null;
        } finally {
            open.remove(socket);
        }
    }
}
