package io.unidatum.exchange.backend;

import io.unidatum.exchange.ledger.signed.SignedApi;
import io.unidatum.exchange.runtime.JsonResponse;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes the back end's authenticated requests. Thread safe. */
record Requests(Accounts accounts, Keys keys) implements SignedApi.Responder {
    private static final Logger LOGGER = LoggerFactory.getLogger(Requests.class);

    @Override
    public JsonResponse respond(final String method, final String uri, final String body) throws SQLException {
        final JsonResponse response = route(method, uri, body);
        if (!"GET".equals(method)) {
            // The journal has only the changes. A repeated issue changes nothing, but reveals a secret.
            LOGGER.info("event=back_end_request method={} path={} status={}", method, uri, response.status());
        }
        return response;
    }

    private JsonResponse route(final String method, final String uri, final String body) throws SQLException {
        final String[] pathAndQuery = uri.split("\\?", 2);
        final String query = pathAndQuery.length == 1 ? "" : pathAndQuery[1];
        for (final Operation operation : Operation.values()) {
            final Optional<List<String>> parameters = operation.match(method, pathAndQuery[0]);
            if (parameters.isPresent()) {
                try {
                    return JsonResponse.ok(run(operation, parameters.get(), query, body));
                } catch (final Refusal refusal) {
                    return refusal.response();
                }
            }
        }
        final String routes =
                Stream.of(Operation.values()).map(Operation::route).collect(Collectors.joining(", "));
        return JsonResponse.error(404, "NOT_FOUND", "there are " + routes);
    }

    private Object run(final Operation operation, final List<String> path, final String query, final String body)
            throws SQLException {
        if (!operation.isList() && !query.isEmpty()) {
            throw new IllegalArgumentException("this request takes no parameters after its path");
        }
        if (operation != Operation.ISSUE_KEY && operation != Operation.BLOCK) {
            Fields.none(body);
        }
        final String id = path.isEmpty() ? null : Fields.id("id", path.get(0));
        return switch (operation) {
            case LIST_ACCOUNTS -> Map.of("accounts", accounts.list(Fields.after(query)));
            case OPEN_ACCOUNT -> accounts.open(id);
            case GET_ACCOUNT -> accounts.get(id);
            case LIST_KEYS -> Map.of("keys", keys.list(id, Fields.after(query)));
            case ISSUE_KEY -> keys.issue(id, Fields.id("key_id", path.get(1)), Fields.permissions(body));
            case REVOKE_KEY -> keys.revoke(id, Fields.id("key_id", path.get(1)));
            case BLOCK -> accounts.block(id, Fields.reason(body));
            case UNBLOCK -> accounts.unblock(id, Fields.blockId(path.get(1)));
        };
    }
}
