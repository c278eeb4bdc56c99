package io.unidatum.exchange.web;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** A static file with its content type, in plain and gzip form. */
record PageFile(String contentType, byte[] plain, byte[] compressed) {
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml",
            "md", "text/markdown; charset=utf-8",
            "json", "application/json",
            "yaml", "application/yaml",
            "xml", "application/xml",
            "txt", "text/plain; charset=utf-8",
            "png", "image/png");

    static PageFile of(final String name, final byte[] content) {
        final String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (type == null) {
            throw new IllegalArgumentException("unknown content type of page file: " + name);
        }
        return new PageFile(type, content, gzip(content));
    }

    private static byte[] gzip(final byte[] content) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes) {
            {
                def.setLevel(Deflater.BEST_COMPRESSION);
            }
        }) {
            out.write(content);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        return bytes.toByteArray();
    }
}
