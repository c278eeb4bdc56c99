package io.unidatum.exchange.benchmarks.retention;

import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Times pages on one session in short turns, and checks the rows of every page. Not thread safe. */
final class PageTimes {
    /** The driver prepares a statement only on its fifth use, and a slow page is read once in a turn. */
    static final int WARM_UP_TURNS = 10;

    private static final long TURN_OF_ONE_PAGE_NS = TimeUnit.MILLISECONDS.toNanos(60);

    private final Connection connection;
    private final List<PageRequest> pages;
    private final Map<String, List<Long>> expectedIds = new HashMap<>();
    private final Map<String, List<Long>> timesNs = new HashMap<>();
    private int turns;

    /** Reads the expected rows, and then gives the session the gateway's planner settings. */
    PageTimes(final Connection connection, final List<PageRequest> pages) throws SQLException {
        this.connection = connection;
        this.pages = pages;
        for (final PageRequest page : pages) {
            expectedIds.put(page.name(), page.expectedIds(connection));
            timesNs.put(page.name(), new ArrayList<>());
        }
        Sql.execute(connection, PagingPlannerSettings.SETTINGS);
    }

    /** Reads each page at least once. The first {@link #WARM_UP_TURNS} turns do not count. */
    void takeTurn() throws SQLException {
        turns++;
        for (final PageRequest page : pages) {
            final long endNs = System.nanoTime() + TURN_OF_ONE_PAGE_NS;
            do {
                final long startNs = System.nanoTime();
                final List<Long> ids = page.query().run(connection);
                if (turns > WARM_UP_TURNS) {
                    timesNs.get(page.name()).add(System.nanoTime() - startNs);
                }
                page.check(ids, expectedIds.get(page.name()));
            } while (System.nanoTime() < endNs);
        }
    }

    double medianMs(final PageRequest page) {
        final List<Long> sorted = timesNs.get(page.name()).stream().sorted().toList();
        return sorted.get(sorted.size() / 2) / 1e6;
    }

    /** Returns the number of rows on a page, without those that only indicate a further page. */
    int rows(final PageRequest page) {
        return Math.min(page.limit(), expectedIds.get(page.name()).size());
    }
}
