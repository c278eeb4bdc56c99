package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An invitation that lets an operator set a first password or replace a lost one. It is signed with the operator key,
 * so it can be created without contacting the running process.
 *
 * @param roles null to keep the operator's roles.
 * @param made the creation time in epoch milliseconds.
 * @param owners the owners who have requested and approved it on the page; empty if it is from the command line.
 */
record Invitation(String name, Set<OperatorRole> roles, long made, List<String> owners) {
    static final Duration LIFETIME = Duration.ofHours(1);

    private static final String SAME_ROLES = "same";
    private static final String DOMAIN = "io.unidatum.exchange invitation v1\n";
    private static final String SECRET_DOMAIN = "io.unidatum.exchange second factor v1\n";

    Invitation(final String name, final Set<OperatorRole> roles, final long made) {
        this(name, roles, made, List.of());
    }

    /**
     * Returns the roles that accepting the invitation would give now.
     *
     * @throws RequestRefusal if it has been used or replaced, or if the access of one of its owners has changed.
     */
    Set<OperatorRole> grant(final PeopleFile people) {
        // An owner has seen the link, and must not come back through it after being removed.
        final boolean hasOwners = owners.stream()
                .map(people::record)
                .allMatch(owner -> owner.may(OperatorRole.OWNER) && owner.invited() < made);
        final PageUser before = people.record(name);
        if (before.invited() >= made || !hasOwners) {
            throw invalid();
        }
        if (roles != null) {
            return roles;
        }
        if (before.may(OperatorRole.VIEWER)) {
            return before.roles();
        }
        if (people.hasOther(name, OperatorRole.VIEWER)) {
            throw new UserError(name + " is not an operator yet, so the invitation must name the roles with --roles");
        }
        return EnumSet.allOf(OperatorRole.class);
    }

    String describe() {
        return name + (roles == null ? " without naming roles" : " as " + OperatorRole.words(roles));
    }

    /** Returns all fields as words that are separated by spaces. */
    String text() {
        final String roleWords = roles == null
                ? SAME_ROLES
                : roles.stream().map(OperatorRole::word).collect(Collectors.joining(","));
        return (made + " " + name + " " + roleWords + " " + String.join(" ", owners)).strip();
    }

    static Invitation parse(final String text) {
        final List<String> words = List.of(text.split(" "));
        return new Invitation(
                words.get(1),
                words.get(2).equals(SAME_ROLES) ? null : OperatorRole.parse(words.get(2)),
                Long.parseLong(words.get(0)),
                words.subList(3, words.size()));
    }

    /** Signs the invitation and returns a token for a link. */
    String sign(final Ed25519Key key) {
        final String text = text();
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
                final Invitation invitation = parse(text);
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
