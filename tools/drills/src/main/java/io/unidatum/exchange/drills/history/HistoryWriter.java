package io.unidatum.exchange.drills.history;

import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.LinkedBlockingQueue;

/** Writes history lines in order on a background thread, and flushes whenever the queue is empty. */
final class HistoryWriter implements AutoCloseable {
    private static final HistoryLine END = new HistoryLine(0, null, null, 0, null, 0, 0, null, null, null);

    private final LinkedBlockingQueue<HistoryLine> queue = new LinkedBlockingQueue<>();
    private final BufferedWriter out;
    private final Thread thread = new Thread(this::run, "history-writer");
    private volatile IOException failure;

    HistoryWriter(final Path file) throws IOException {
        out = Files.newBufferedWriter(file);
        thread.setDaemon(true);
        thread.start();
    }

    void write(final HistoryLine line) {
        if (failure != null) {
            throw new UncheckedIOException("the history cannot be written", failure);
        }
        queue.add(line);
    }

    @Override
    public void close() throws IOException {
        queue.add(END);
        try {
            thread.join();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the history was being written", ex);
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void run() {
        final ObjectWriter json = HistoryJson.MAPPER.writerFor(HistoryLine.class);
        try (out) {
            while (true) {
                HistoryLine line = queue.poll();
                if (line == null) {
                    out.flush();
                    line = queue.take();
                }
                if (line == END) {
                    return;
                }
                out.write(json.writeValueAsString(line));
                out.newLine();
            }
        } catch (final IOException ex) {
            failure = ex;
        } catch (final InterruptedException ex) {
            failure = new IOException("interrupted", ex);
        }
    }
}
