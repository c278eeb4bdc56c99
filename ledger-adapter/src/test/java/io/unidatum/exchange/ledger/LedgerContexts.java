package io.unidatum.exchange.ledger;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.protocol.MemberEndpoints;

/** Creates the settings of ledger adapters under test. */
public final class LedgerContexts {
    private LedgerContexts() {}

    /** Returns the settings of an adapter that writes to the given database. */
    public static LedgerContext of(final TestPostgres postgres, final String database) {
        final LedgerContext ctx = new LedgerContext();
        ctx.members = MemberEndpoints.parse("127.0.0.1", 9000);
        ctx.statusPort = 0;
        ctx.postgres.port = postgres.port();
        ctx.postgres.database = database;
        ctx.postgres.user = TestPostgres.USER;
        return ctx;
    }
}
