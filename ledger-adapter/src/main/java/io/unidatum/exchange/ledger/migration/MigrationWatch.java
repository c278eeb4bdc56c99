package io.unidatum.exchange.ledger.migration;

import java.util.function.Consumer;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;

/** Reports each migration before it starts, since migrating large tables can take hours. */
record MigrationWatch(Consumer<String> listener) implements Callback {
    @Override
    public boolean supports(final Event event, final Context context) {
        return event == Event.BEFORE_EACH_MIGRATE;
    }

    @Override
    public boolean canHandleInTransaction(final Event event, final Context context) {
        return true;
    }

    @Override
    public void handle(final Event event, final Context context) {
        final MigrationInfo migration = context.getMigrationInfo();
        listener.accept("V" + migration.getVersion() + " " + migration.getDescription());
    }

    @Override
    public String getCallbackName() {
        return "watch";
    }
}
