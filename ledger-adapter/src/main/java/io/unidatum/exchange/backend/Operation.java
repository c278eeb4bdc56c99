package io.unidatum.exchange.backend;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The routes of the interface, as {@code docs/back-end.yaml} writes them. */
enum Operation {
    LIST_ACCOUNTS("GET", "accounts"),
    OPEN_ACCOUNT("PUT", "accounts/{id}"),
    GET_ACCOUNT("GET", "accounts/{id}"),
    LIST_KEYS("GET", "accounts/{id}/keys"),
    ISSUE_KEY("PUT", "accounts/{id}/keys/{key_id}"),
    REVOKE_KEY("DELETE", "accounts/{id}/keys/{key_id}"),
    BLOCK("POST", "accounts/{id}/blocks"),
    UNBLOCK("DELETE", "accounts/{id}/blocks/{block_id}");

    static final String ROOT = "/back-end/";

    private final String method;
    private final String template;
    private final Pattern pattern;

    Operation(final String method, final String resource) {
        this.method = method;
        template = ROOT + resource;
        pattern = Pattern.compile(template.replaceAll("\\{\\w+}", "([^/]+)"));
    }

    /** Returns the parameters in a request's path, if the request is for this operation. */
    Optional<List<String>> match(final String requestMethod, final String path) {
        final Matcher matcher = pattern.matcher(path);
        if (!method.equals(requestMethod) || !matcher.matches()) {
            return Optional.empty();
        }
        return Optional.of(IntStream.rangeClosed(1, matcher.groupCount())
                .mapToObj(matcher::group)
                .toList());
    }

    boolean isList() {
        return this == LIST_ACCOUNTS || this == LIST_KEYS;
    }

    /** Such as {@code GET /back-end/accounts/{id}}. */
    String route() {
        return method + " " + template;
    }
}
