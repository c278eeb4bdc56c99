package io.unidatum.exchange.gateway;

import io.unidatum.exchange.ledger.TestPostgres;

/** Gives fixtures databases on {@link TestPostgres#shared()} that last as long as the process. */
public final class SharedPostgres {
    public static final String USER = TestPostgres.USER;

    private SharedPostgres() {}

    public static SharedPostgres get() {
        return new SharedPostgres();
    }

    public int port() {
        return TestPostgres.shared().port();
    }

    public String url(final String database) {
        return TestPostgres.shared().url(database);
    }

    public String createDatabase() {
        return TestPostgres.shared().createLastingDatabase();
    }
}
