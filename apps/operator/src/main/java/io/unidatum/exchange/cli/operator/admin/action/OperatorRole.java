package io.unidatum.exchange.cli.operator.admin.action;

import com.fasterxml.jackson.annotation.JsonValue;
import io.unidatum.exchange.cli.base.UserError;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An operator's role. Every role can view everything except customer identities, which need support or treasury. */
public enum OperatorRole {
    /** Has read-only access. */
    VIEWER,
    /** Opens, blocks and limits accounts, and cancels orders. */
    SUPPORT,
    /** Manages markets and fees. */
    MARKETS,
    /** Manages deposits, withdrawals and balance adjustments. */
    TREASURY,
    /** Manages access and administers the cluster. */
    OWNER;

    /** Parses a comma-separated list of roles. The result always includes {@link #VIEWER}. */
    public static Set<OperatorRole> parse(final String text) {
        final Set<OperatorRole> roles = EnumSet.of(VIEWER);
        for (final String word : text.split("[,\\s]+")) {
            roles.add(Stream.of(values())
                    .filter(role -> role.word().equalsIgnoreCase(word))
                    .findFirst()
                    .orElseThrow(() -> new UserError("'" + word + "' is not a role: write "
                            + Stream.of(values()).map(OperatorRole::word).collect(Collectors.joining(", ")))));
        }
        return roles;
    }

    /** Formats roles as a comma-separated list, omitting {@link #VIEWER} unless it is the only one. */
    public static String words(final Set<OperatorRole> roles) {
        final Set<OperatorRole> own = EnumSet.copyOf(roles);
        if (own.size() > 1) {
            own.remove(VIEWER);
        }
        return own.stream().map(OperatorRole::word).collect(Collectors.joining(", "));
    }

    @JsonValue
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
