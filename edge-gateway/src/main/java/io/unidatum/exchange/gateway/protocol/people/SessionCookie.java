package io.unidatum.exchange.gateway.protocol.people;

import io.unidatum.exchange.gateway.core.auth.Credentials;
import io.vertx.core.MultiMap;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.TimeUnit;

/** Reads and writes the session cookie, which is HttpOnly and SameSite=Strict. */
public final class SessionCookie {
    /**
     * Names the account that the page acts for. Foreign pages cannot set it, which prevents CSRF. It also stops a stale
     * tab from acting for a user who has logged in since.
     */
    public static final String ACCOUNT_HEADER = "X-Session-Account";

    private static final String NAME = "exchange-session";
    private static final String PATH = "/api/";
    private static final String DEVICE = "exchange-trusted-device";
    /** The maximum cookie lifetime that browsers allow. */
    private static final long DEVICE_LIFE_S = TimeUnit.DAYS.toSeconds(400);

    private SessionCookie() {}

    /** Extracts a request's credentials. The cookie is ignored unless {@link #ACCOUNT_HEADER} is present. */
    public static Credentials credentials(final HttpServerRequest request) {
        final MultiMap headers = request.headers();
        final String session = headers.contains(ACCOUNT_HEADER) ? read(request) : null;
        return new Credentials(
                headers.get("X-API-Key"),
                headers.get("X-Timestamp"),
                headers.get("X-Signature"),
                headers.get(session == null ? "X-Test-Account" : ACCOUNT_HEADER),
                session,
                null);
    }

    /** Returns the session token, or an empty string. */
    static String read(final HttpServerRequest request) {
        final Cookie cookie = request.getCookie(NAME);
        return cookie == null ? "" : cookie.getValue();
    }

    /** Returns the token that identifies a browser across sessions, or null. */
    static String readDevice(final HttpServerRequest request) {
        final Cookie cookie = request.getCookie(DEVICE);
        return cookie == null ? null : cookie.getValue();
    }

    static void writeDevice(final HttpServerRequest request, final String token) {
        write(request, DEVICE, PeopleRoute.BASE, token, DEVICE_LIFE_S);
    }

    static void write(final HttpServerRequest request, final String session, final long seconds) {
        write(request, NAME, PATH, session, seconds);
    }

    private static void write(
            final HttpServerRequest request,
            final String name,
            final String path,
            final String value,
            final long seconds) {
        final String origin = request.getHeader("Origin");
        request.response()
                .addCookie(Cookie.cookie(name, value)
                        .setPath(path)
                        .setHttpOnly(true)
                        .setSameSite(CookieSameSite.STRICT)
                        // Behind a TLS-terminating proxy, the Origin header shows whether the browser uses HTTPS.
                        .setSecure(request.isSSL() || origin != null && origin.startsWith("https:"))
                        .setMaxAge(seconds));
    }
}
