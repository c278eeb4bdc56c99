package io.unidatum.exchange.cli.operator.admin.withdrawals;

import io.unidatum.exchange.cli.operator.state.StatePage;
import io.unidatum.exchange.client.view.WithdrawalView;
import java.util.stream.Stream;

/**
 * What the cluster knows about an open withdrawal. Unlike the page that it was read from, it may be kept.
 *
 * @param sequence the sequence of the state that it was read from.
 */
public record ClusterWithdrawal(WithdrawalView terms, String asset, long sequence) {
    /** Returns the withdrawals of a page whose query has requested them. */
    public static Stream<ClusterWithdrawal> of(final StatePage page) {
        return page.withdrawals()
                .map(terms -> new ClusterWithdrawal(
                        terms,
                        page.view().asset(terms.assetId()).name(),
                        page.view().sequence()));
    }

    /** Returns the withdrawal's id. */
    public long id() {
        return terms.withdrawalId();
    }
}
