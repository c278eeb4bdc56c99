package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.core.auth.Caller;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The service offered by a FIX port. Port numbers are consecutive, in declaration order. */
public enum FixPurpose {
    /** Order entry and execution reports. */
    ORDERS("orders", "fix/orders.xml", true, caller -> caller.mayTrade() && caller.mayRead()),
    /** Order books, trades and the list of symbols. */
    MARKET_DATA("market-data", "fix/market-data.xml", false, caller -> true),
    /** Order and funding events of several accounts. */
    DROP_COPY("drop-copy", "fix/orders.xml", true, Caller::mayRead);

    private final String text;
    private final String dictionary;
    private final boolean isPersistent;
    private final Predicate<Caller> permission;

    FixPurpose(
            final String text,
            final String dictionary,
            final boolean isPersistent,
            final Predicate<Caller> permission) {
        this.text = text;
        this.dictionary = dictionary;
        this.isPersistent = isPersistent;
        this.permission = permission;
    }

    /** Returns the port numbers of all services, in declaration order. */
    public static List<Integer> ports(final int first) {
        return Stream.of(values()).map(purpose -> first + purpose.ordinal()).toList();
    }

    /** Returns the name used in logs and in PostgreSQL. */
    String text() {
        return text;
    }

    /** Returns the resource path of the port's QuickFIX dictionary. */
    public String dictionary() {
        return dictionary;
    }

    /** Whether sessions persist across connections. Otherwise each logon starts a new session. */
    boolean isPersistent() {
        return isPersistent;
    }

    /** Whether the caller has the permissions that this service requires. */
    boolean permits(final Caller caller) {
        return permission.test(caller);
    }
}
