package io.unidatum.exchange.web;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** Serves the gateway's pages, and their files below {@code /page/}. Thread safe. */
public final class Pages {
    private static final String FOLDER = "/page/";
    private static final String CACHE_IMMUTABLE = "public, max-age=31536000, immutable";

    /** Forbids foreign resources, inline code and the conversion of strings to markup. */
    private static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self';"
            + " img-src 'self'; connect-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none';"
            + " frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'";

    /** Set by the trading page when the user selects a language. */
    private static final String LANGUAGE_COOKIE = "language";

    private final PageFiles files;

    public Pages() {
        this(new Brand());
    }

    public Pages(final Brand brand) {
        files = PageFiles.of(brand);
    }

    /**
     * Adds the trading page at {@code /} and the other public pages to the public router. The router's request checks
     * apply to them.
     */
    public void addTrading(final Router router) {
        add(router, "/", ctx -> translated(ctx, PageFiles.TRADING));
        add(router, "/status", ctx -> translated(ctx, PageFiles.STATUS));
        add(router, "/proof", ctx -> translated(ctx, PageFiles.PROOF));
    }

    /** Adds the operators' health page at {@code /operator} of the internal router. */
    public void addOperator(final Router router) {
        add(router, "/operator", page(PageFiles.OPERATOR));
    }

    /** Adds the operators' page at {@code /}. A separate process serves it, never a gateway. */
    public void addOperatorsPage(final Router router) {
        add(router, "/", page(PageFiles.OPERATORS_PAGE));
    }

    private void add(final Router router, final String path, final Handler<RoutingContext> page) {
        for (final HttpMethod method : new HttpMethod[] {HttpMethod.GET, HttpMethod.HEAD}) {
            router.route(method, path).handler(page);
            router.route(method, FOLDER + ":version/*").handler(this::file);
        }
    }

    private Handler<RoutingContext> page(final String name) {
        return ctx -> send(ctx, files.page(name), "\"" + files.version() + "\"");
    }

    private void translated(final RoutingContext ctx, final String name) {
        final Cookie chosen = ctx.request().getCookie(LANGUAGE_COOKIE);
        final String language = files.texts()
                .choose(chosen == null ? null : chosen.getValue(), ctx.request().getHeader("Accept-Language"));
        ctx.response().headers().add("Vary", "Accept-Language, Cookie");
        send(ctx, files.page(name, language), "\"" + files.version() + "-" + language + "\"");
    }

    /** Sends a page with its security headers, or 304 if the browser's copy is current. */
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
            // During an upgrade, a page from another gateway may request a different version. That response must not be
            // cached.
            write(ctx, file, version.equals(files.version()) ? CACHE_IMMUTABLE : "no-store");
        }
    }

    private static void write(final RoutingContext ctx, final PageFile file, final String caching) {
        final String accepted = ctx.request().getHeader("Accept-Encoding");
        final boolean compress = accepted != null && accepted.contains("gzip");
        final byte[] content = compress ? file.compressed() : file.plain();
        final HttpServerResponse response = ctx.response();
        response.putHeader("Content-Type", file.contentType())
                .putHeader("Cache-Control", caching)
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Cross-Origin-Resource-Policy", "same-origin")
                .putHeader("Content-Length", Integer.toString(content.length));
        response.headers().add("Vary", "Accept-Encoding");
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
