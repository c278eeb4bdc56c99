package io.unidatum.exchange.web;

import io.unidatum.exchange.runtime.Sha256;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Serves the manual under {@code /docs/}, from files that the build generates. Thread safe. */
public final class DocsPages {
    private static final String FOLDER = "/docs/";
    private static final String SITE = "/io/unidatum/exchange/docs/site/";

    /** Example programs, which a browser should show as text. */
    private static final String EXAMPLE = "\\.(java|mjs|py|cfg)$";

    private static final Set<String> NAMES = Set.of(text("files.txt").split("\n"));
    private static final DocsPages PAGES = new DocsPages();

    private final Map<String, Loaded> loaded = new ConcurrentHashMap<>();

    private record Loaded(PageFile file, String tag) {}

    private DocsPages() {}

    /** Returns the shared instance, which ensures that each file is held in memory at most once. */
    public static DocsPages get() {
        return PAGES;
    }

    /** Returns a page's Markdown source, or empty if the manual has no such page. */
    public static Optional<String> markdown(final String page) {
        return Optional.of(page + ".md").filter(NAMES::contains).map(DocsPages::text);
    }

    /** Adds the manual's routes to a router. On a gateway, the router's common request checks run first. */
    public void add(final Router router) {
        router.route(FOLDER + "*")
                .method(HttpMethod.GET)
                .method(HttpMethod.HEAD)
                .handler(this::serve);
    }

    /** Adds {@code /llms.txt}, which explains to automated clients how to get an account on this exchange and trade. */
    public void addGuide(final Router router, final boolean testAccounts) {
        router.route("/llms.txt")
                .method(HttpMethod.GET)
                .method(HttpMethod.HEAD)
                .handler(ctx -> send(ctx, testAccounts ? "llms-development.txt" : "llms.txt"));
    }

    private void serve(final RoutingContext ctx) {
        final String path = ctx.request().path();
        if (path.length() < FOLDER.length()) {
            // Redirect to add the trailing slash, because links between pages are relative to the folder.
            ctx.response().setStatusCode(302).putHeader("Location", "docs/").end();
            return;
        }
        final String name = path.equals(FOLDER) ? "index" : path.substring(FOLDER.length());
        send(ctx, NAMES.contains(name) ? name : name + ".html");
    }

    private void send(final RoutingContext ctx, final String name) {
        final Loaded known = loaded.get(name);
        if (known != null) {
            Pages.send(ctx, known.file(), known.tag());
        } else if (NAMES.contains(name)) {
            // Compress lazily on a worker thread: doing it up front would delay start-up, and doing it on this event
            // loop would delay orders.
            ctx.vertx()
                    .executeBlocking(() -> loaded.computeIfAbsent(name, DocsPages::load))
                    .onSuccess(made -> Pages.send(ctx, made.file(), made.tag()))
                    .onFailure(ctx::fail);
        } else {
            ctx.fail(404);
        }
    }

    private static Loaded load(final String name) {
        final byte[] content = read(name);
        final String hash = HexFormat.of().formatHex(Sha256.digest().digest(content), 0, PageFiles.VERSION_BYTES);
        return new Loaded(PageFile.of(name.replaceFirst(EXAMPLE, ".txt"), content), "\"" + hash + "\"");
    }

    private static String text(final String name) {
        return new String(read(name), StandardCharsets.UTF_8);
    }

    private static byte[] read(final String name) {
        try (InputStream in = DocsPages.class.getResourceAsStream(SITE + name)) {
            return in.readAllBytes();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
