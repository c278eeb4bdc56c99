package io.unidatum.exchange.cli.console;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Holds the operators' login sessions in memory, so a restart ends all of them. Thread safe. */
final class LoginSessions {
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(30);
    static final Duration MAX_AGE = Duration.ofHours(12);

    private static final int MAX_SESSIONS = 500;
    private static final int TOKEN_BYTES = 24;

    private final SecureRandom random = new SecureRandom();
    private final Map<String, Session> sessions = new LinkedHashMap<>();
    private final InstantSource clock;
    private long lastId;

    LoginSessions(final InstantSource clock) {
        this.clock = clock;
    }

    /**
     * An operator's login session.
     *
     * @param id a non-secret identifier.
     * @param since the login time in epoch milliseconds.
     * @param used the time of the last request in epoch milliseconds.
     */
    record Session(long id, String name, long since, long used, String from) {}

    /** Begins a session and returns the token that the browser keeps. */
    synchronized String begin(final String name, final String from) {
        removeOld();
        if (sessions.size() >= MAX_SESSIONS) {
            sessions.remove(sessions.keySet().iterator().next());
        }
        final byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        final String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        sessions.put(token, new Session(++lastId, name, clock.millis(), clock.millis(), from));
        return token;
    }

    /** Returns a session and resets its idle timeout, or returns null if it has ended. */
    synchronized Session use(final String token) {
        removeOld();
        return sessions.computeIfPresent(
                token, (key, old) -> new Session(old.id, old.name, old.since, clock.millis(), old.from));
    }

    synchronized void end(final Predicate<Session> which) {
        sessions.values().removeIf(which);
    }

    synchronized List<Session> all() {
        removeOld();
        return new ArrayList<>(sessions.values());
    }

    private void removeOld() {
        final long now = clock.millis();
        sessions.values()
                .removeIf(session ->
                        now - session.used > IDLE_TIMEOUT.toMillis() || now - session.since > MAX_AGE.toMillis());
    }
}
