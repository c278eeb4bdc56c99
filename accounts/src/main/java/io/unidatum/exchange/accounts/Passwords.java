package io.unidatum.exchange.accounts;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Base64;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Hashes passwords with Argon2id, and checks them. A hash says what it was made with, in the PHC string format, so that
 * later ones can cost more. Thread safe.
 */
public final class Passwords {
    static final int SHORTEST = 10;
    private static final int LONGEST = 200;
    /** As OWASP recommends: 19 MiB, 2 passes, 1 lane. */
    static final int MEMORY_KB = 19 * 1024;

    private static final int PASSES = 2;
    private static final int LANES = 1;
    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;
    private static final Pattern FORMAT =
            Pattern.compile("\\$argon2id\\$v=19\\$m=(\\d{1,7}),t=(\\d{1,2}),p=(\\d)\\$([^$]+)\\$([^$]+)");

    private final int memoryKb;
    private final SecureRandom random = new SecureRandom();
    /** Each takes its memory and a core for a while. */
    private final Semaphore atOnce = new Semaphore(2);

    /** Of nobody's password: who does not exist is refused after as long a time as who does. */
    private final String nobody;

    /** Constructs, with a hash to compare with where there is none. */
    public Passwords() {
        this(MEMORY_KB);
    }

    Passwords(final int memoryKb) {
        this.memoryKb = memoryKb;
        nobody = hash("a password that nobody has");
    }

    /**
     * Refuses a password that is easily guessed.
     *
     * @throws Refusal if it is no good.
     */
    public static String check(final String password, final String email) {
        if (password.codePointCount(0, password.length()) < SHORTEST) {
            throw Refusal.invalid("password", "a password must have at least " + SHORTEST + " characters");
        }
        if (password.length() > LONGEST) {
            throw Refusal.invalid("password", "a password can have at most " + LONGEST + " characters");
        }
        final String name = email.substring(0, email.indexOf('@')).toLowerCase(Locale.ROOT);
        if (password.toLowerCase(Locale.ROOT).replace(name, "").length() < SHORTEST / 2
                || password.chars().distinct().count() < SHORTEST / 2) {
            throw Refusal.invalid("password", "this password is too easy to guess: use several words");
        }
        return password;
    }

    /** Hashes a password with a salt of its own, in the PHC string format. */
    public String hash(final String password) {
        final byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        final byte[] hash = hash(password, salt);
        final Base64.Encoder encoder = Base64.getEncoder().withoutPadding();
        return "$argon2id$v=19$m=" + memoryKb + ",t=" + PASSES + ",p=" + LANES + "$" + encoder.encodeToString(salt)
                + "$" + encoder.encodeToString(hash);
    }

    /** Hashes it with a salt that is kept elsewhere. */
    byte[] hash(final String text, final byte[] salt) {
        return argon2(text, salt, memoryKb, PASSES, LANES, HASH_BYTES);
    }

    /** Whether a password has this hash; a null hash stands for somebody who has none. */
    public boolean isRight(final String password, final String hash) {
        final Matcher parts = FORMAT.matcher(hash == null ? nobody : hash);
        if (!parts.matches()) {
            throw new IllegalStateException("a password's hash cannot be read");
        }
        final byte[] expected = Base64.getDecoder().decode(parts.group(5));
        final byte[] actual = argon2(
                password,
                Base64.getDecoder().decode(parts.group(4)),
                Integer.parseInt(parts.group(1)),
                Integer.parseInt(parts.group(2)),
                Integer.parseInt(parts.group(3)),
                expected.length);
        return MessageDigest.isEqual(expected, actual) && hash != null;
    }

    private byte[] argon2(
            final String password,
            final byte[] salt,
            final int memoryKb,
            final int passes,
            final int lanes,
            final int length) {
        final Argon2BytesGenerator generator = new Argon2BytesGenerator();
        generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(memoryKb)
                .withIterations(passes)
                .withParallelism(lanes)
                .withSalt(salt)
                .build());
        // Keyboards differ in how they write the same character.
        final byte[] text = Normalizer.normalize(password, Normalizer.Form.NFKC).getBytes(StandardCharsets.UTF_8);
        final byte[] hash = new byte[length];
        atOnce.acquireUninterruptibly();
        try {
            generator.generateBytes(text, hash);
        } finally {
            atOnce.release();
        }
        return hash;
    }
}
