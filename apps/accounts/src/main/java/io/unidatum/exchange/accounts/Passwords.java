package io.unidatum.exchange.accounts;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.Base64;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Hashes and verifies passwords with Argon2id. Hashes record their parameters in the PHC string format, so the cost can
 * be raised without invalidating existing ones. Thread safe.
 */
public final class Passwords {
    static final int MIN_LENGTH = 10;
    private static final int MAX_LENGTH = 200;
    /** The memory cost in KiB. OWASP recommends 19 MiB with 2 passes and 1 lane. */
    static final int MEMORY_KB = 19 * 1024;

    private static final int PASSES = 2;
    private static final int LANES = 1;
    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;
    private static final Pattern FORMAT =
            Pattern.compile("\\$argon2id\\$v=19\\$m=(\\d{1,7}),t=(\\d{1,2}),p=(\\d)\\$([^$]+)\\$([^$]+)");

    private final int memoryKb;
    /** Limits concurrent hashing, because each hash occupies a core and its full memory cost. */
    private final Semaphore permits = new Semaphore(2);

    /** The hash that is verified for unknown users, so that timing does not reveal whether an account exists. */
    private final String dummyHash;

    /** Creates a hasher with the default memory cost. */
    public Passwords() {
        this(MEMORY_KB);
    }

    /** Creates a hasher with a memory cost in KiB. Tests use a low one. */
    public Passwords(final int memoryKb) {
        this.memoryKb = memoryKb;
        dummyHash = hash("a password that nobody has");
    }

    /**
     * Checks a password against the password policy and returns it.
     *
     * @throws RequestRefusal if it is too short, too long, common or easy to guess.
     */
    public static String check(final String password, final String email) {
        if (password.codePointCount(0, password.length()) < MIN_LENGTH) {
            throw RequestRefusal.invalid("password", "a password must have at least " + MIN_LENGTH + " characters");
        }
        if (password.length() > MAX_LENGTH) {
            throw RequestRefusal.invalid("password", "a password can have at most " + MAX_LENGTH + " characters");
        }
        final String name = email.substring(0, email.indexOf('@')).toLowerCase(Locale.ROOT);
        if (password.toLowerCase(Locale.ROOT)
                                .replace(email.toLowerCase(Locale.ROOT), "")
                                .replace(name, "")
                                .length()
                        < MIN_LENGTH / 2
                || password.chars().distinct().count() < MIN_LENGTH / 2) {
            throw RequestRefusal.invalid("password", "this password is too easy to guess: use several words");
        }
        if (CommonPasswords.include(password, name)) {
            throw RequestRefusal.invalid(
                    "password", "this password is too common, or too like a common one: use several unrelated words");
        }
        return password;
    }

    /** Hashes a password with a random salt and returns the result in the PHC string format. */
    public String hash(final String password) {
        final byte[] salt = Tokens.randomBytes(SALT_BYTES);
        final byte[] hash = hash(password, salt);
        final Base64.Encoder encoder = Base64.getEncoder().withoutPadding();
        return "$argon2id$v=19$m=" + memoryKb + ",t=" + PASSES + ",p=" + LANES + "$" + encoder.encodeToString(salt)
                + "$" + encoder.encodeToString(hash);
    }

    /** Returns the raw hash of the text. The caller stores the salt. */
    byte[] hash(final String text, final byte[] salt) {
        return argon2(text, salt, memoryKb, PASSES, LANES, HASH_BYTES);
    }

    /** Returns whether the password matches the hash. A null hash never matches, but takes the same time to check. */
    public boolean verify(final String password, final String hash) {
        final Matcher parts = FORMAT.matcher(hash == null ? dummyHash : hash);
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
        // Normalise, because input methods encode the same character in different ways.
        final byte[] text = Normalizer.normalize(password, Normalizer.Form.NFKC).getBytes(StandardCharsets.UTF_8);
        final byte[] hash = new byte[length];
        permits.acquireUninterruptibly();
        try {
            generator.generateBytes(text, hash);
        } finally {
            permits.release();
        }
        return hash;
    }
}
