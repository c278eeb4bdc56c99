package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A SQL query with the timeout of {@link History#prepare}. Parameters are bound in the order in which they are added.
 */
public final class BoundQuery {
    private final Connection connection;
    private final String sql;
    private final List<Object> values = new ArrayList<>();

    public BoundQuery(final Connection connection, final String sql) {
        this.connection = connection;
        this.sql = sql;
    }

    public BoundQuery with(final Object... next) {
        Collections.addAll(values, next);
        return this;
    }

    /** Adds the parameter of an optional condition. */
    BoundQuery withIf(final boolean hasCondition, final Object value) {
        return hasCondition ? with(value) : this;
    }

    /** Adds the parameters of {@link TimeBounds#condition}. */
    BoundQuery withTimes(final Span span) {
        return withIf(span.fromNs() > 0, TimeBounds.time(span.fromNs()))
                .withIf(span.beforeNs() < Long.MAX_VALUE, TimeBounds.time(span.beforeNs()));
    }

    public void each(final Sql.RowConsumer consumer) throws SQLException {
        try (PreparedStatement statement = History.prepare(connection, sql)) {
            for (int i = 0; i < values.size(); i++) {
                statement.setObject(i + 1, values.get(i));
            }
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    consumer.accept(rows);
                }
            }
        }
    }

    public <T> List<T> list(final Sql.Row<T> row) throws SQLException {
        final List<T> found = new ArrayList<>();
        each(rows -> found.add(row.read(rows)));
        return found;
    }

    /** Like {@link #list}, for a query that suits {@link PagingPlannerSettings#keepPlans}. */
    @SuppressWarnings("try")
    <T> List<T> listByKeptPlan(final Sql.Row<T> row) throws SQLException {
        try (PagingPlannerSettings.Change kept = PagingPlannerSettings.keepPlans(connection)) {
            return list(row);
        }
    }

    <T> T first(final Sql.Row<T> row, final T otherwise) throws SQLException {
        final List<T> found = list(row);
        return found.isEmpty() ? otherwise : found.get(0);
    }
}
