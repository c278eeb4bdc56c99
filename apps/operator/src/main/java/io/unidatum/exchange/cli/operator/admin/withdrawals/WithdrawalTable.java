package io.unidatum.exchange.cli.operator.admin.withdrawals;

import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Table;
import io.unidatum.exchange.cli.operator.state.StatePage;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.protocol.Decimal8;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Prints the payable withdrawals, and then the others in groups, each below a warning. The warnings go to the error
 * stream, because scripts read the table. The rows are marked too, in case the two streams are read apart.
 */
final class WithdrawalTable {
    private static final String COLUMNS =
            "WITHDRAWAL -12, ACCOUNT -10, ASSET -6, AMOUNT 20, FEE 14, REQUESTED -27, ADDRESS";
    private static final int MAX_IDS_PER_WARNING = 20;

    private final PrintWriter out;
    private final PrintWriter err;
    private final Payability payability;

    /** The cluster's capacity for open withdrawals limits the size of this map. */
    private final Map<String, List<ClusterWithdrawal>> unpayableByReason = new TreeMap<>();

    private final List<ClusterWithdrawal> mayBePaid = new ArrayList<>();
    private Table table;

    WithdrawalTable(final PrintWriter out, final PrintWriter err, final Payability payability) {
        this.out = out;
        this.err = err;
        this.payability = payability;
    }

    /** Prints a page's payable withdrawals, and keeps the others. */
    void add(final StatePage page) {
        if (table == null) {
            table = new Table(out, COLUMNS);
        }
        final List<ClusterWithdrawal> withdrawals = ClusterWithdrawal.of(page).toList();
        final Map<Long, WithdrawalStanding> standings = payability.standings(withdrawals);
        for (final ClusterWithdrawal withdrawal : withdrawals) {
            final WithdrawalStanding standing = standings.get(withdrawal.id());
            if (standing.mayBePaid()) {
                mayBePaid.add(withdrawal);
            }
            if (standing.isPayable()) {
                print(withdrawal, "");
            } else {
                unpayableByReason
                        .computeIfAbsent(PaymentObstacle.describe(standing.obstacles()), reason -> new ArrayList<>())
                        .add(withdrawal);
            }
        }
    }

    /** Prints the withdrawals that are not payable, and then says which ones may have been paid. */
    void finish() {
        unpayableByReason.forEach((reason, withdrawals) -> inGroups(withdrawals, group -> {
            tell(Echo.warning("do not pay " + name(group) + ": " + reason));
            group.forEach(each -> print(each, " DO NOT PAY"));
        }));
        inGroups(mayBePaid, group -> tell("Note: " + name(group) + " may have been paid"));
    }

    private static void inGroups(final List<ClusterWithdrawal> all, final Consumer<List<ClusterWithdrawal>> action) {
        for (int from = 0; from < all.size(); from += MAX_IDS_PER_WARNING) {
            action.accept(all.subList(from, Math.min(from + MAX_IDS_PER_WARNING, all.size())));
        }
    }

    private static String name(final List<ClusterWithdrawal> group) {
        return (group.size() == 1 ? "withdrawal " : "withdrawals ")
                + group.stream().map(each -> Long.toString(each.id())).collect(Collectors.joining(", "));
    }

    private void tell(final String line) {
        out.flush();
        err.println(line);
        err.flush();
    }

    private void print(final ClusterWithdrawal withdrawal, final String mark) {
        final WithdrawalView terms = withdrawal.terms();
        table.row(
                terms.withdrawalId(),
                terms.account(),
                withdrawal.asset(),
                Decimal8.format(terms.amount()),
                Decimal8.format(terms.fee()),
                Instant.ofEpochSecond(0, terms.requestedTime()),
                WithdrawalActions.payee(terms) + mark);
    }
}
