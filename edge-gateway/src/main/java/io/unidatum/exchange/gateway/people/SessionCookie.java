package io.unidatum.exchange.gateway.people;

import io.unidatum.exchange.gateway.auth.Credentials;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.TimeUnit;

/** The cookie that holds a session. Scripts cannot read it, and pages of others cannot make a browser send it. */
public final class SessionCookie {
    /**
     * Says for which account the page acts. A page of somebody else cannot set it, and one that was left open while
     * another person logged in does not act for that person.
     */
    public static final String ACCOUNT_HEADER = "X-Session-Account";

    private static final String NAME = "exchange-session";
    private static final String PATH = "/api/";
    private static final String DEVICE = "exchange-trusted-device";
    /** The longest that browsers keep a cookie. */
    private static final long DEVICE_LIFE_S = TimeUnit.DAYS.toSeconds(400);

    private SessionCookie() {}

    /** Reads who sends a request; the cookie counts only together with the header. */
    public static Credentials credentials(final HttpServerRequest request) {
        final String account = request.getHeader(ACCOUNT_HEADER);
        return new Credentials(
                request.getHeader("X-API-Key"),
                request.getHeader("X-Timestamp"),
                request.getHeader("X-Signature"),
                account == null ? request.getHeader("X-Test-Account") : account,
                account == null ? null : read(request),
                null);
    }

    /** The session of a request; empty if there is none. */
    static String read(final HttpServerRequest request) {
        final Cookie cookie = request.getCookie(NAME);
        return cookie == null ? "" : cookie.getValue();
    }

    /** By which a browser is known again after its session; null if it has none. */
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
                        // A proxy may speak TLS for this gateway: the browser knows.
                        .setSecure(request.isSSL() || origin != null && origin.startsWith("https:"))
                        .setMaxAge(seconds));
    }
}
