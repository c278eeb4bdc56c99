package io.unidatum.exchange.backend;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;

/** An API key as the back end sees it. {@code secret} is null except in the response to an issue. */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
record Key(
        String id,
        String apiKey,
        Set<Permission> permissions,
        boolean revoked,
        String issuedAt,
        @JsonIgnore long generation,
        String secret) {
    static final String QUERY = """
            SELECT external_id, api_key_id, permissions, NOT enabled, issued_at, generation
            FROM back_end_keys JOIN api_keys USING (api_key_id, account_id) WHERE account_id = ?
            """;

    static Key read(final ResultSet row) throws SQLException {
        return new Key(
                row.getString(1),
                row.getString(2),
                Permission.ofBits(row.getInt(3)),
                row.getBoolean(4),
                row.getTimestamp(5).toInstant().toString(),
                row.getLong(6),
                null);
    }

    long number() {
        return Long.parseLong(apiKey);
    }

    Key withSecret(final String hex) {
        return new Key(id, apiKey, permissions, revoked, issuedAt, generation, hex);
    }
}
