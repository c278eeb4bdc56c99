package io.unidatum.exchange.gateway.web;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** Serves the gateway's pages, and their files below {@code /page/}. Thread safe. */
public final class Pages {
    private static final String FOLDER = "/page/";
    private static final String FOR_EVER = "public, max-age=31536000, immutable";

    /** Nothing from elsewhere, nothing inline, and no text that becomes markup. */
    private static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self';"
            + " img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'; trusted-types 'none'";

    private final PageFiles files = PageFiles.load();

    /** Adds the trading page at {@code /} of the public router, behind the gateway's general checks. */
    public void addTrading(final Router router) {
        add(router, "/", files.pages().get(PageFiles.TRADING));
    }

    /** Adds the page that shows operators how the exchange is, at {@code /operator} of the internal router. */
    public void addOperator(final Router router) {
        add(router, "/operator", files.pages().get(PageFiles.OPERATOR));
    }

    /**
     * Adds the page by which operators run the exchange, at {@code /}. No gateway serves it: it asks a process of its
     * own.
     */
    public void addDesk(final Router router) {
        add(router, "/", files.pages().get(PageFiles.DESK));
    }

    private void add(final Router router, final String path, final PageFile page) {
        for (final HttpMethod method : new HttpMethod[] {HttpMethod.GET, HttpMethod.HEAD}) {
            router.route(method, path).handler(ctx -> page(ctx, page));
            router.route(method, FOLDER + ":version/*").handler(this::file);
        }
    }

    private void page(final RoutingContext ctx, final PageFile page) {
        send(ctx, page, "\"" + files.version() + "\"");
    }

    /** Sends a page under its policy, unless the browser has it. */
    static void send(final RoutingContext ctx, final PageFile page, final String tag) {
        ctx.response()
                .putHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY)
                .putHeader("Cross-Origin-Opener-Policy", "same-origin")
                .putHeader("ETag", tag);
        if (tag.equals(ctx.request().getHeader("If-None-Match"))) {
            ctx.response()
                    .putHeader("Cache-Control", "no-cache")
                    .setStatusCode(304)
                    .end();
        } else {
            write(ctx, page, "no-cache");
        }
    }

    private void file(final RoutingContext ctx) {
        final String version = ctx.pathParam("version");
        final PageFile file = files.files().get(ctx.request().path().substring(FOLDER.length() + version.length() + 1));
        if (file == null) {
            ctx.next();
        } else {
            // During an upgrade the page may come from one gateway and its files from another.
            write(ctx, file, version.equals(files.version()) ? FOR_EVER : "no-store");
        }
    }

    private static void write(final RoutingContext ctx, final PageFile file, final String caching) {
        final String accepted = ctx.request().getHeader("Accept-Encoding");
        final boolean compress = accepted != null && accepted.contains("gzip");
        final byte[] content = compress ? file.compressed() : file.plain();
        final HttpServerResponse response = ctx.response();
        response.putHeader("Content-Type", file.contentType())
                .putHeader("Cache-Control", caching)
                .putHeader("Vary", "Accept-Encoding")
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Cross-Origin-Resource-Policy", "same-origin")
                .putHeader("Content-Length", Integer.toString(content.length));
        if (compress) {
            response.putHeader("Content-Encoding", "gzip");
        }
        if (ctx.request().method() == HttpMethod.HEAD) {
            response.end();
        } else {
            response.end(Buffer.buffer(content));
        }
    }
}
