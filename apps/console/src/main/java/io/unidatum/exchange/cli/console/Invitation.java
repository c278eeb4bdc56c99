package io.unidatum.exchange.cli.console;

import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An invitation that lets an operator set a first password or replace a lost one. It is signed with the operator key,
 * so it can be created without contacting the running process.
 *
 * @param made the creation time in epoch milliseconds.
 */
record Invitation(String name, Set<Role> roles, long made) {
    static final Duration LIFETIME = Duration.ofHours(1);

    private static final String DOMAIN = "io.unidatum.exchange invitation v1\n";
    private static final String SECRET_DOMAIN = "io.unidatum.exchange second factor v1\n";

    /** Signs the invitation and returns a token for a link. */
    String sign(final Ed25519Key key) {
        final String text =
                made + " " + name + " " + roles.stream().map(Role::word).collect(Collectors.joining(","));
        final Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        return encoder.encodeToString(bytes(text)) + "." + encoder.encodeToString(key.sign(bytes(DOMAIN + text)));
    }

    static Invitation read(final String token, final Ed25519Key key, final Instant now) {
        final String[] parts = token.split("\\.", 2);
        try {
            final Base64.Decoder decoder = Base64.getUrlDecoder();
            final String text = new String(decoder.decode(parts[0]), StandardCharsets.UTF_8);
            if (parts.length == 2
                    && Ed25519Key.verify(key.publicKey(), bytes(DOMAIN + text), decoder.decode(parts[1]))) {
                final String[] words = text.split(" ");
                final Invitation invitation = new Invitation(words[1], Role.parse(words[2]), Long.parseLong(words[0]));
                if (now.toEpochMilli() - invitation.made <= LIFETIME.toMillis()) {
                    return invitation;
                }
            }
        } catch (final IllegalArgumentException ex) {
            // The token is malformed and is rejected below.
        }
        throw invalid();
    }

    /** Returns the error for an invalid, used or expired invitation. */
    static RequestRefusal invalid() {
        return new RequestRefusal(
                401, "INVITATION_OVER", "this invitation has been used or has expired: ask for another one");
    }

    /** Derives the TOTP secret from the token. It is deterministic, so it need not be stored before acceptance. */
    static byte[] secretOf(final String token, final Ed25519Key key) {
        return Arrays.copyOf(Sha256.of(key.sign(bytes(SECRET_DOMAIN + token))), OneTimeCodes.SECRET_BYTES);
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
