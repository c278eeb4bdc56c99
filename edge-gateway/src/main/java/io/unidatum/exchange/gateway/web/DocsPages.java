package io.unidatum.exchange.gateway.web;

import io.unidatum.exchange.runtime.Sha256;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Serves the API's documentation below {@code /docs/}: the files that the module api-docs has made, and the
 * dictionaries of the FIX ports. Thread safe.
 */
public final class DocsPages {
    private static final String FOLDER = "/docs/";
    private static final String SITE = "/io/unidatum/exchange/docs/site/";
    private static final String START = "first-program.html";
    private static final List<String> DICTIONARIES = List.of("fix/orders.xml", "fix/market-data.xml");

    private final Map<String, PageFile> files = new HashMap<>();
    private final String tag;

    private DocsPages() {
        final MessageDigest hash = Sha256.digest();
        for (final String name : new String(read(SITE + "files.txt"), StandardCharsets.UTF_8).split("\n")) {
            add(name, read(SITE + name), hash);
        }
        for (final String name : DICTIONARIES) {
            add(name, read("/" + name), hash);
        }
        tag = "\"" + HexFormat.of().formatHex(hash.digest(), 0, PageFiles.VERSION_BYTES) + "\"";
    }

    /** The pages, with all files in memory; made once for a process, because compressing them takes a while. */
    public static DocsPages get() {
        return Held.PAGES;
    }

    /** Adds the documentation to the public router, whose requests have passed the gateway's general checks. */
    public void add(final Router router) {
        router.route(HttpMethod.GET, FOLDER + "*").handler(this::serve);
        router.route(HttpMethod.HEAD, FOLDER + "*").handler(this::serve);
    }

    private void serve(final RoutingContext ctx) {
        final String path = ctx.request().path();
        if (path.length() < FOLDER.length()) {
            // Links between the pages are relative to the folder.
            ctx.response().setStatusCode(302).putHeader("Location", "docs/").end();
            return;
        }
        final String name = path.substring(FOLDER.length());
        final PageFile file = name.isEmpty() ? files.get(START) : files.getOrDefault(name, files.get(name + ".html"));
        if (file == null) {
            ctx.fail(404);
        } else {
            Pages.send(ctx, file, tag);
        }
    }

    private void add(final String name, final byte[] content, final MessageDigest hash) {
        hash.update(content);
        files.put(name, PageFile.of(name, content));
    }

    private static byte[] read(final String resource) {
        try (InputStream in = DocsPages.class.getResourceAsStream(resource)) {
            return in.readAllBytes();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Makes the pages when they are first asked for. */
    private static final class Held {
        private static final DocsPages PAGES = new DocsPages();
    }
}
