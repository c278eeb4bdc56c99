package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.Sha256;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits the attempts to log in, and lets each TOTP code work once. Both survive a restart. Thread safe. */
final class LoginGuard {
    private static final Logger LOG = LoggerFactory.getLogger(LoginGuard.class);
    private static final int MAX_ATTEMPTS = 5;
    private static final Duration LIMIT_WINDOW = Duration.ofMinutes(15);

    /** Attempts are counted in hash buckets, which bounds the file and does not reveal which names exist. */
    private static final int BUCKETS = 4_096;

    private final JsonFile<State> file;
    private final State state;
    private final InstantSource clock;

    LoginGuard(final Path path, final InstantSource clock) {
        this.clock = clock;
        file = new JsonFile<>(path, State.class);
        state = file.read().orElse(new State(new HashMap<>(), new HashMap<>()));
    }

    record Attempts(int number, long until) {}

    /** {@code lastSteps} has the last used time step by the hash of a secret. A new invitation gives a new secret. */
    record State(Map<Integer, Attempts> attempts, Map<String, Long> lastSteps) {}

    /**
     * Counts an attempt. Call it before the password is checked, so that concurrent attempts cannot exceed the limit.
     *
     * @return false if the name is locked.
     */
    synchronized boolean admit(final String name) {
        final long now = clock.millis();
        state.attempts.values().removeIf(old -> old.until < now);
        final Attempts before =
                state.attempts.getOrDefault(bucketOf(name), new Attempts(0, now + LIMIT_WINDOW.toMillis()));
        if (before.number >= MAX_ATTEMPTS) {
            return false;
        }
        state.attempts.put(bucketOf(name), new Attempts(before.number + 1, before.until));
        save();
        return true;
    }

    /** Returns whether a code is right and unused. If so, the code is used up and the name's attempts are forgotten. */
    synchronized boolean consumeCode(final String name, final byte[] secret, final String code) {
        final String hash = HexFormat.of().formatHex(Sha256.of(secret));
        final long step = OneTimeCodes.stepOf(secret, code == null ? "" : code, clock.instant());
        if (step < 0 || step <= state.lastSteps.getOrDefault(hash, -1L)) {
            return false;
        }
        state.lastSteps.put(hash, step);
        state.attempts.remove(bucketOf(name));
        save();
        return true;
    }

    private void save() {
        try {
            file.write(state);
        } catch (final UserError ex) {
            // Operators must be able to log in when the disk is full. The limits still hold in memory.
            LOG.error("event=log_in_limits_not_stored reason=\"{}\"", ex.getMessage());
        }
    }

    private static int bucketOf(final String name) {
        return Math.floorMod(name.hashCode(), BUCKETS);
    }
}
