package io.unidatum.exchange.cli.console;

import com.fasterxml.jackson.annotation.JsonValue;
import io.unidatum.exchange.cli.base.UserError;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an operator may do on the page. Everybody who is let in may see everything but who the customers are. */
enum Role {
    /** Sees. */
    VIEWER,
    /** Opens, blocks and limits accounts, and cancels orders. */
    SUPPORT,
    /** Runs markets and fees. */
    MARKETS,
    /** Moves money. */
    TREASURY,
    /** Decides who may do what, and looks after the cluster. */
    OWNER;

    private static final Map<String, Role> OF_ACTIONS = Map.ofEntries(
            Map.entry("consumers", VIEWER),
            Map.entry("space", VIEWER),
            Map.entry("people reset-second-factor", SUPPORT),
            Map.entry("people change-email", SUPPORT),
            Map.entry("people close", SUPPORT),
            Map.entry("people approve", SUPPORT),
            Map.entry("people reject", SUPPORT),
            Map.entry("announce", SUPPORT),
            Map.entry("retract", SUPPORT),
            Map.entry("checks", TREASURY),
            Map.entry("held release", TREASURY),
            Map.entry("held reject", TREASURY),
            Map.entry("create-account", SUPPORT),
            Map.entry("sub-account", SUPPORT),
            Map.entry("set-account", SUPPORT),
            Map.entry("account-limits", SUPPORT),
            Map.entry("cancel-order", SUPPORT),
            Map.entry("mass-cancel", SUPPORT),
            Map.entry("kill-switch", SUPPORT),
            Map.entry("create-asset", MARKETS),
            Map.entry("create-instrument", MARKETS),
            Map.entry("fee-tier", MARKETS),
            Map.entry("volume-tier", MARKETS),
            Map.entry("market-fees", MARKETS),
            Map.entry("status", MARKETS),
            Map.entry("halt", MARKETS),
            Map.entry("resume", MARKETS),
            Map.entry("instrument-rules", MARKETS),
            Map.entry("deposit", TREASURY),
            Map.entry("adjust", TREASURY),
            Map.entry("withdrawal-rules", TREASURY),
            Map.entry("end-withdrawal", TREASURY));

    /** Who may carry an action of {@code exchange admin} out; a new one is the owners' until it stands above. */
    static Role of(final String action) {
        return OF_ACTIONS.getOrDefault(action, OWNER);
    }

    /** Reads roles as people write them: words, separated by commas. */
    static Set<Role> parse(final String text) {
        final Set<Role> roles = EnumSet.of(VIEWER);
        for (final String word : text.split("[,\\s]+")) {
            roles.add(Stream.of(values())
                    .filter(role -> role.word().equalsIgnoreCase(word))
                    .findFirst()
                    .orElseThrow(() -> new UserError("'" + word + "' is not a role: write "
                            + Stream.of(values()).map(Role::word).collect(Collectors.joining(", ")))));
        }
        return roles;
    }

    /** Roles as people write them; everybody is a viewer, so that one goes without saying. */
    static String words(final Set<Role> roles) {
        final Set<Role> own = EnumSet.copyOf(roles);
        if (own.size() > 1) {
            own.remove(VIEWER);
        }
        return own.stream().map(Role::word).collect(Collectors.joining(", "));
    }

    @JsonValue
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
