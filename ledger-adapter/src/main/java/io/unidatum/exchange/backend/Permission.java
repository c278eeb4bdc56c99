package io.unidatum.exchange.backend;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** An API key's permissions, in the bit order of ApiPermissions. */
enum Permission {
    READ,
    TRADE,
    WITHDRAW;

    static Set<Permission> ofBits(final int bits) {
        final Set<Permission> permissions = EnumSet.allOf(Permission.class);
        permissions.removeIf(permission -> (bits >>> permission.ordinal() & 1) == 0);
        return permissions;
    }

    @JsonValue
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
