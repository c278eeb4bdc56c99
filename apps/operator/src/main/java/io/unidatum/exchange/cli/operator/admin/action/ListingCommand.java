package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.state.StatePage;
import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.protocol.StateQuery;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;

/** Base class of the commands that print a part of the state. They need no cluster session. */
public abstract class ListingCommand extends ClusterCommand {
    public static final String ACCESS =
            "Needs access to the nodes' status ports. Without an operator's key, accounts are"
                    + " rebuilt from the nodes' archives, which is slow on a large exchange.";

    @Mixin
    private OperatorSettings operator;

    /** Prints a result page by page, so that a list of any length fits into the heap. */
    public final void print(final StateQuery query, final Consumer<StatePage> printer) {
        print(query, printer, () -> {});
    }

    /** Also runs {@code ending} after the last page, which can print the rows that belong at the end. */
    public final void print(final StateQuery query, final Consumer<StatePage> printer, final Runnable ending) {
        final StateSource state =
                new StateSource(cluster.members(), network.ownHost(), () -> operator.optionalKey(data), () -> 0);
        long sequence = 0;
        for (final StatePage page : state.pages(query)) {
            if (query.selectsAccounts()
                    && !query.scope().isPaged()
                    && page.accounts().isEmpty()) {
                throw new UserError("there is no account " + query.id());
            }
            printer.accept(page);
            sequence = Math.max(sequence, page.view().sequence());
        }
        ending.run();
        out().println("(sequence " + sequence + ")");
        out().flush();
    }

    /**
     * Prints a result as a table. The heading is printed only once the first page has arrived, so that a failed query
     * prints just the error.
     */
    public final void printTable(
            final StateQuery query, final String columns, final BiConsumer<StatePage, Table> rows) {
        print(query, new Consumer<>() {
            private Table table;

            @Override
            public void accept(final StatePage page) {
                if (table == null) {
                    table = new Table(out(), columns);
                }
                rows.accept(page, table);
            }
        });
    }
}
