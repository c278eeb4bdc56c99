package io.unidatum.exchange.cli.page;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.web.Brand;
import io.unidatum.exchange.web.DocsPages;
import io.unidatum.exchange.web.OwnOrigin;
import io.unidatum.exchange.web.Pages;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the operators' page, its API and the manual. */
final class PageServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PageServer.class);
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String COOKIE = "exchange-desk";
    /** A custom header that cross-origin pages cannot send. */
    private static final String OWN_HEADER = "X-Operators-Page";

    private static final OwnOrigin OWN_ORIGIN = new OwnOrigin(false);
    private static final int MAX_BODY = 16 * 1024;

    /** Leaves room for the largest file of an import, in Base64. */
    private static final int MAX_ACTION_BODY = 8 * 1024 * 1024;

    private static final int MAX_AGENT_LENGTH = 120;
    private static final long START_S = 10;

    private final PeopleService people;
    private final Vertx vertx = Vertx.vertx();
    private final HttpServer server;

    PageServer(
            final String host,
            final int port,
            final TlsFiles tls,
            final Brand brand,
            final PageRoutes routes,
            final PeopleService people) {
        this.people = people;
        final Router router = Router.router(vertx);
        router.get("/health").handler(ctx -> send(ctx, 200, routes.health().toMap()));
        new Pages(brand).addOperatorsPage(router);
        DocsPages.get().add(router);
        router.route("/api/*").handler(PageServer::requireOwnPage);
        final BodyHandler small = BodyHandler.create(false).setBodyLimit(MAX_BODY);
        final BodyHandler large = BodyHandler.create(false).setBodyLimit(MAX_ACTION_BODY);
        router.route("/api/*").handler(ctx -> (mayUpload(ctx) ? large : small).handle(ctx));
        routes.publicRoutes().forEach((route, handler) -> add(router, route, handler, false));
        routes.authenticatedRoutes().forEach((route, handler) -> add(router, route, handler, true));
        server = tls.httpServer(vertx, new HttpServerOptions()).requestHandler(router);
        try {
            server.listen(port, host).await(START_S, TimeUnit.SECONDS);
        } catch (final java.util.concurrent.TimeoutException | RuntimeException ex) {
            vertx.close();
            throw new IllegalStateException(
                    "DESK_PORT=" + port + " on " + host + " cannot be used: " + ex.getMessage());
        }
    }

    int port() {
        return server.actualPort();
    }

    /** Guards against cross-site request forgery. The cookie is not enough, because browsers send it automatically. */
    private static void requireOwnPage(final RoutingContext ctx) {
        final HttpServerRequest request = ctx.request();
        final String origin = request.getHeader("Origin");
        final boolean isOwn = origin == null || OWN_ORIGIN.isOwn(origin, request.authority());
        if (request.getHeader(OWN_HEADER) == null || !isOwn) {
            refuse(ctx, new RequestRefusal(403, "FOREIGN_PAGE", "only the operators' page may send this request"));
        } else {
            ctx.next();
        }
    }

    /** Only an operator who is logged in can make this process hold a large body. */
    private boolean mayUpload(final RoutingContext ctx) {
        final Cookie cookie = ctx.request().getCookie(COOKIE);
        return ctx.normalizedPath().startsWith("/api/actions/")
                && cookie != null
                && people.session(cookie.getValue()) != null;
    }

    private void add(
            final Router router,
            final String route,
            final Function<Call, Object> handler,
            final boolean requiresLogin) {
        final String[] words = route.split(" ");
        router.route(HttpMethod.valueOf(words[0]), words[1]).handler(ctx -> {
            final JsonNode body;
            try {
                body = body(ctx);
            } catch (final JsonProcessingException ex) {
                refuse(ctx, new RequestRefusal(400, "INVALID_BODY", "the body is not JSON"));
                return;
            }
            final Cookie cookie = ctx.request().getCookie(COOKIE);
            vertx.executeBlocking(() -> handler.apply(call(ctx, body, cookie, requiresLogin)), false)
                    .onSuccess(result -> respond(ctx, result))
                    .onFailure(failure -> fail(ctx, failure));
        });
    }

    private static JsonNode body(final RoutingContext ctx) throws JsonProcessingException {
        final Buffer buffer = ctx.body().buffer();
        if (buffer != null && buffer.length() > 0) {
            return MAPPER.readTree(buffer.toString());
        }
        final ObjectNode parameters = MAPPER.createObjectNode();
        ctx.queryParams().forEach(parameter -> parameters.put(parameter.getKey(), parameter.getValue()));
        return parameters;
    }

    private Call call(final RoutingContext ctx, final JsonNode body, final Cookie cookie, final boolean requiresLogin) {
        final HttpServerRequest request = ctx.request();
        final String agent = String.valueOf(request.getHeader("User-Agent"));
        people.readInvitations();
        final LoginSessions.Session session =
                requiresLogin ? people.session(cookie == null ? null : cookie.getValue()) : null;
        final PageUser person = session == null ? null : people.person(session);
        if (requiresLogin && person == null) {
            throw new RequestRefusal(401, "LOG_IN", "log in first");
        }
        return new Call(
                person,
                session,
                body,
                request.remoteAddress().hostAddress(),
                agent.substring(0, Math.min(agent.length(), MAX_AGENT_LENGTH)));
    }

    private static void respond(final RoutingContext ctx, final Object result) {
        if (result instanceof PeopleService.NewSession session) {
            // Use the scheme of the browser's origin, because a proxy may terminate TLS.
            final boolean isEncrypted =
                    String.valueOf(ctx.request().getHeader("Origin")).startsWith("https:");
            ctx.response()
                    .addCookie(Cookie.cookie(COOKIE, session.token())
                            .setHttpOnly(true)
                            .setSameSite(CookieSameSite.STRICT)
                            .setSecure(isEncrypted)
                            .setPath("/"));
            send(
                    ctx,
                    200,
                    Map.of(
                            "name",
                            session.person().name(),
                            "roles",
                            session.person().roles()));
        } else {
            send(ctx, 200, result);
        }
    }

    private static void fail(final RoutingContext ctx, final Throwable failure) {
        final RequestRefusal refusal = PageRoutes.explain(failure);
        if (refusal == null) {
            LOG.error("event=request_failed path={}", ctx.request().path(), failure);
            refuse(ctx, new RequestRefusal(500, "INTERNAL", "an internal error occurred: see the log of this process"));
        } else {
            refuse(ctx, refusal);
        }
    }

    private static void refuse(final RoutingContext ctx, final RequestRefusal refusal) {
        send(ctx, refusal.status(), Map.of("error", Map.of("code", refusal.code(), "message", refusal.getMessage())));
    }

    private static void send(final RoutingContext ctx, final int status, final Object body) {
        try {
            ctx.response()
                    .setStatusCode(status)
                    .putHeader("Content-Type", "application/json")
                    .putHeader("Cache-Control", "no-store")
                    .putHeader("X-Content-Type-Options", "nosniff")
                    .end(Buffer.buffer(MAPPER.writeValueAsBytes(body)));
        } catch (final JsonProcessingException ex) {
            throw new IllegalStateException(ex);
        }
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
