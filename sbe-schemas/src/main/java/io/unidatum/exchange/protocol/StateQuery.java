package io.unidatum.exchange.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A request to a node for a small part of its current state. Every response has the reference data: assets,
 * instruments, fees, principals, withdrawal rules, capacity and retention. The scope adds accounts to that, and the
 * details add their contents.
 *
 * @param ids the arguments of the scope.
 * @param limit the maximum number of orders on a page, and of accounts in a {@linkplain Scope#isPaged paged} scope.
 * @param from the start of the page.
 */
public record StateQuery(Scope scope, List<Long> ids, Set<Detail> details, int limit, Cursor from) {
    /** The path on a node's status port. */
    public static final String PATH = "/internal/extract";

    /** The maximum page size. It is bounded because a node executes no commands while it writes a page. */
    public static final int MAX_LIMIT = 4_096;

    /** Selects no accounts. */
    public static final StateQuery REFERENCE_DATA = accounts(List.of());

    /** The accounts that a query selects. */
    public enum Scope {
        /** Those of the given accounts that exist. */
        LISTED,
        /** The firm that an account belongs to, starting with its master. */
        FIRM,
        /** The owner of an open order. The response also has this order. */
        OWNER_OF_ORDER,
        /** The owner of an open withdrawal. */
        OWNER_OF_WITHDRAWAL,
        /** The account with the highest id below the given one. */
        LAST_BELOW,
        /** All accounts, starting at the given id. */
        ALL,
        /** The accounts that have open withdrawals, starting at the given id. */
        WITHDRAWING,
        /** The accounts whose ids begin with the decimal digits of the given one. */
        PREFIX;

        /** Whether the scope can select any number of accounts, which are then returned in pages, in order of id. */
        public boolean isPaged() {
            return this == ALL || this == WITHDRAWING || this == PREFIX;
        }
    }

    /** The contents to return for each selected account. */
    public enum Detail {
        BALANCES,
        /** Positions, and the risk limits of individual instruments. */
        POSITIONS,
        CONNECTIONS,
        /** API keys and their spending limits. */
        API_KEYS,
        WITHDRAWALS,
        /** The sub-accounts of a master, without their contents. */
        SUB_ACCOUNTS,
        /** The trading volume and earned fee tier of a master. */
        VOLUME,
        /** Open orders. An account's orders may continue on the next page, whatever the scope. */
        ORDERS
    }

    /**
     * The account and order at which a page starts. It uses ids, so it remains valid if the state changes between
     * pages.
     */
    public record Cursor(long account, long orderId) {
        public static final Cursor START = new Cursor(0, 0);
    }

    public StateQuery {
        ids = List.copyOf(ids);
        details = Set.copyOf(details);
        if (scope == Scope.LISTED ? ids.size() > MAX_LIMIT : ids.size() != 1) {
            throw new IllegalArgumentException("the scope " + scope + " cannot have " + ids.size() + " ids");
        }
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new IllegalArgumentException("the limit must be from 1 to " + MAX_LIMIT);
        }
    }

    public static StateQuery of(final Scope scope, final long id, final Detail... details) {
        return new StateQuery(scope, List.of(id), Set.of(details), MAX_LIMIT, Cursor.START);
    }

    public static StateQuery account(final long account, final Detail... details) {
        return of(Scope.LISTED, account, details);
    }

    public static StateQuery accounts(final List<Long> accounts) {
        return new StateQuery(Scope.LISTED, accounts, Set.of(), MAX_LIMIT, Cursor.START);
    }

    /**
     * Reads the parameters that {@link #toParameters} wrote.
     *
     * @throws IllegalArgumentException if one is missing or invalid.
     */
    public static StateQuery parse(final Map<String, String> parameters) {
        return new StateQuery(
                Scope.valueOf(required(parameters, "scope")),
                split(required(parameters, "ids")).map(Long::valueOf).toList(),
                split(required(parameters, "details")).map(Detail::valueOf).collect(Collectors.toSet()),
                Integer.parseInt(required(parameters, "limit")),
                new Cursor(
                        Long.parseLong(required(parameters, "from_account")),
                        Long.parseLong(required(parameters, "from_order"))));
    }

    /**
     * Returns the bytes that an operator signs to read accounts. A domain separation prefix prevents the signature from
     * being reused for another purpose.
     */
    public static byte[] signedMessage(final String challenge) {
        return ("io.unidatum.exchange state query\n" + challenge).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the query as URL parameters, none of which needs escaping. */
    public Map<String, String> toParameters() {
        return Map.of(
                "scope", scope.name(),
                "ids", join(ids),
                "details", join(details),
                "limit", Integer.toString(limit),
                "from_account", Long.toString(from.account()),
                "from_order", Long.toString(from.orderId()));
    }

    /** Returns the id of a query whose scope takes exactly one id. */
    public long id() {
        return ids.get(0);
    }

    public boolean selectsAccounts() {
        return !ids.isEmpty();
    }

    public boolean has(final Detail detail) {
        return details.contains(detail);
    }

    public StateQuery limitedTo(final int newLimit) {
        return new StateQuery(scope, ids, details, newLimit, from);
    }

    public StateQuery startingAt(final Cursor cursor) {
        return new StateQuery(scope, ids, details, limit, cursor);
    }

    private static String required(final Map<String, String> parameters, final String name) {
        final String value = parameters.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the parameter " + name + " is missing");
        }
        return value;
    }

    private static Stream<String> split(final String text) {
        return text.isEmpty() ? Stream.empty() : Stream.of(text.split(","));
    }

    private static String join(final Collection<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
