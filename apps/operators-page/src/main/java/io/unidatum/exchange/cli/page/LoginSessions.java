package io.unidatum.exchange.cli.page;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Holds the operators' login sessions in memory, and records how each ends. A restart ends all. Thread safe. */
final class LoginSessions implements AutoCloseable {
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(30);
    static final Duration MAX_AGE = Duration.ofHours(12);

    private static final int MAX_SESSIONS = 500;
    private static final int TOKEN_BYTES = 24;

    private final SecureRandom random = new SecureRandom();
    private final Map<String, Session> sessions = new LinkedHashMap<>();
    private final AuditLog audit;
    private final InstantSource clock;
    private long lastId;

    LoginSessions(final AuditLog audit, final InstantSource clock) {
        this.audit = audit;
        this.clock = clock;
    }

    /**
     * An operator's login session.
     *
     * @param id a non-secret identifier.
     * @param since the login time in epoch milliseconds.
     * @param used the time of the last request in epoch milliseconds.
     */
    record Session(long id, String name, long since, long used, String from) {
        String describe() {
            return name + "'s session from " + from;
        }
    }

    /** Begins a session and returns the token that the browser keeps. */
    synchronized String begin(final String name, final String from) {
        endExpired();
        if (sessions.size() >= MAX_SESSIONS) {
            end(sessions.values().iterator().next()::equals, "there are too many sessions");
        }
        final byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        final String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        sessions.put(token, new Session(++lastId, name, clock.millis(), clock.millis(), from));
        return token;
    }

    /** Returns a session and resets its idle timeout, or returns null if it has ended. */
    synchronized Session use(final String token) {
        final Session old = sessions.get(token);
        if (old == null || isExpired(old)) {
            return null;
        }
        final Session used = new Session(old.id, old.name, old.since, clock.millis(), old.from);
        sessions.put(token, used);
        return used;
    }

    /** Ends sessions for a cause that is not an operator's own decision. */
    void end(final Predicate<Session> which, final String cause) {
        take(which).forEach(session -> audit.tryNote(AuditLog.PAGE, "ended " + session.describe() + ": " + cause));
    }

    /** Ends sessions and returns them. The caller records who has ended them. */
    synchronized List<Session> take(final Predicate<Session> which) {
        final List<Session> ended = sessions.values().stream().filter(which).toList();
        sessions.values().removeAll(ended);
        return ended;
    }

    synchronized List<Session> all() {
        return sessions.values().stream().filter(session -> !isExpired(session)).toList();
    }

    void endExpired() {
        end(this::isExpired, "it has expired");
    }

    private boolean isExpired(final Session session) {
        final long now = clock.millis();
        return now - session.used > IDLE_TIMEOUT.toMillis() || now - session.since > MAX_AGE.toMillis();
    }

    @Override
    public void close() {
        end(session -> true, "the process stops");
    }
}
