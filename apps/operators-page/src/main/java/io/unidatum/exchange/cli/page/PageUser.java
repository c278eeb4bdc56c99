package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A user of the operators' page.
 *
 * @param password the password hash, or null for login by invitation only, which is limited to development.
 * @param secret the TOTP secret in hex, or null if there is no password.
 * @param invited the time in epoch milliseconds up to which invitations for this name are invalid.
 */
record PageUser(String name, Set<OperatorRole> roles, String password, String secret, long invited) {
    /** Names are short because they prefix each reason in the journal, which is limited to 64 characters. */
    private static final String FORM = "[a-z][a-z0-9.-]{1,15}";

    PageUser {
        // The page lists the roles in this order.
        roles = roles.isEmpty() ? Set.of() : EnumSet.copyOf(roles);
    }

    /** Returns the name if it is valid, and throws otherwise. */
    static String checkName(final String name) {
        if (!name.matches(FORM)) {
            throw new UserError(
                    "'" + name + "' is not a name: use 2 to 16 lower-case letters, digits, dots and hyphens");
        }
        return name;
    }

    boolean may(final OperatorRole role) {
        return roles.contains(role);
    }

    /** Returns whether this operator may see customer identities. */
    boolean seesCustomers() {
        return may(OperatorRole.SUPPORT) || may(OperatorRole.TREASURY);
    }

    /** Returns a record with no roles. It is kept so that earlier invitations for this name stay invalid. */
    PageUser dismissed(final long now) {
        return new PageUser(name, Set.of(), null, null, Math.max(invited, now));
    }

    /** Returns this user with other roles, and without the invitations that were made until {@code now}. */
    PageUser with(final Set<OperatorRole> newRoles, final long now) {
        return new PageUser(name, newRoles, password, secret, Math.max(invited, now));
    }

    /** Like {@link #with}, but adds no role. */
    PageUser keeping(final Set<OperatorRole> kept, final long now) {
        return with(roles.stream().filter(kept::contains).collect(Collectors.toSet()), now);
    }

    @Override
    public String toString() {
        return name + " " + roles;
    }
}
