package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.state.StatePage;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.protocol.Decimal8;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Prints the payable withdrawals, and then the others in groups, each below a warning. The warnings go to the error
 * stream, because scripts read the table. They name their withdrawals, in case the two streams are read apart.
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
        final Map<Long, Set<PaymentObstacle>> obstacles = payability.obstacles(withdrawals);
        for (final ClusterWithdrawal withdrawal : withdrawals) {
            final Set<PaymentObstacle> own = obstacles.get(withdrawal.id());
            if (own.isEmpty()) {
                print(withdrawal);
            } else {
                unpayableByReason
                        .computeIfAbsent(PaymentObstacle.describe(own), reason -> new ArrayList<>())
                        .add(withdrawal);
            }
        }
    }

    void printUnpayable() {
        unpayableByReason.forEach((reason, withdrawals) -> {
            for (int from = 0; from < withdrawals.size(); from += MAX_IDS_PER_WARNING) {
                printGroup(reason, withdrawals.subList(from, Math.min(from + MAX_IDS_PER_WARNING, withdrawals.size())));
            }
        });
    }

    private void printGroup(final String reason, final List<ClusterWithdrawal> group) {
        final String ids = group.stream().map(each -> Long.toString(each.id())).collect(Collectors.joining(", "));
        out.flush();
        err.println(Echo.warning("do not pay withdrawal" + (group.size() == 1 ? " " : "s ") + ids + ": " + reason));
        err.flush();
        group.forEach(this::print);
    }

    private void print(final ClusterWithdrawal withdrawal) {
        final WithdrawalView terms = withdrawal.terms();
        table.row(
                terms.withdrawalId(),
                terms.account(),
                withdrawal.asset(),
                Decimal8.format(terms.amount()),
                Decimal8.format(terms.fee()),
                Instant.ofEpochSecond(0, terms.requestedTime()),
                WithdrawalActions.payee(terms));
    }
}
