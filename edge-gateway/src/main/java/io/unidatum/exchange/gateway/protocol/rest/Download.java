package io.unidatum.exchange.gateway.protocol.rest;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A file download that is read page by page, at the client's pace. Each instance serves one request. */
final class Download {
    private final String fileName;
    private final Function<Long, CompletableFuture<Part>> read;
    private Long next = 0L;

    /** A chunk of complete lines, and the id at which the next chunk starts (null after the last). */
    record Part(String text, Long next) {}

    /** {@code read} fetches the chunk that starts at an id. The first id is 0. */
    Download(final String fileName, final Function<Long, CompletableFuture<Part>> read) {
        this.fileName = fileName;
        this.read = read;
    }

    String fileName() {
        return fileName;
    }

    /** Reads the next chunk, or null at the end. The previous read must have completed. */
    CompletableFuture<String> next() {
        if (next == null) {
            return CompletableFuture.completedFuture(null);
        }
        return read.apply(next).thenApply(part -> {
            next = part.next();
            return part.text();
        });
    }
}
