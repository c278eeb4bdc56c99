package io.unidatum.exchange.cli.operator.state;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.client.journal.FrameReader;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ConnectionView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.history.RandomHistory;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.protocol.StateExtract;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.protocol.StateQuery.Cursor;
import io.unidatum.exchange.protocol.StateQuery.Detail;
import io.unidatum.exchange.protocol.StateQuery.Scope;
import io.unidatum.exchange.protocol.TradingVolume;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the state machine's pages with the same query on a view of its whole journal. */
class StatePageTest {
    private static final long FIRST = RandomHistory.FIRST_ACCOUNT;
    private static final long SUB_ACCOUNT = ReservedAccounts.FIRST_SUB_ACCOUNT;

    private ExchangeView whole;
    private RandomHistory history;

    @ParameterizedTest
    @ValueSource(ints = {1, 3, EncodingVersions.LASTING_STOPS, EncodingVersions.CAPACITY, EncodingVersions.GROUPS})
    @Slow
    void shouldAgreeWithTheWholeViewAndChangeNothing(final int encodingVersion) {
        Property.tries(3).check(seeds(), seed -> {
            start(seed, encodingVersion);
            final long hash = history.machine().stateHash();
            for (final Scope scope : Scope.values()) {
                for (final long id : interestingIds()) {
                    compare(StateQuery.of(scope, id, Detail.values()).limitedTo(2));
                }
            }
            compare(new StateQuery(
                    Scope.LISTED, List.of(FIRST + 1, 77L, FIRST, FIRST + 1), Set.of(Detail.values()), 1, Cursor.START));
            assertThat(history.machine().stateHash()).isEqualTo(hash);
        });
    }

    @Test
    @Slow
    void shouldListEverySurvivingOrderOnceWhileTradingContinues() {
        Property.tries(10).check(seeds(), seed -> {
            start(seed, EncodingVersions.LAST);
            final StateQuery query = StateQuery.of(Scope.ALL, 0, Detail.ORDERS).limitedTo(1);
            final List<Long> surviving = new ArrayList<>(orderIds(StatePage.of(whole, query)));

            final List<Long> listed = new ArrayList<>();
            forEachPage(query, page -> {
                listed.addAll(orderIds(page));
                history.run(5);
            });

            surviving.retainAll(orderIds(StatePage.of(whole, query)));
            assertThat(listed)
                    .doesNotHaveDuplicates()
                    .filteredOn(surviving::contains)
                    .isEqualTo(surviving);
        });
    }

    @Test
    void shouldReturnOnlyTheRequestedData() {
        start(1, EncodingVersions.LAST);

        forEachPage(StateQuery.REFERENCE_DATA, page -> {
            assertThat(page.view().instruments()).hasSize(RandomHistory.INSTRUMENTS);
            assertThat(page.view().accounts()).isEmpty();
        });
        forEachPage(StateQuery.account(FIRST), page -> {
            assertThat(page.view().accounts()).hasSize(1);
            assertThat(page.view().account(FIRST).balances()).isEmpty();
            assertThat(page.view().apiKeys()).isEmpty();
        });
    }

    @Test
    @Slow
    void shouldRejectOrExecuteAnyParameters() {
        start(1, EncodingVersions.LAST);
        final List<String> values =
                List.of("", ",", "0", "-1", "1,2", "1001", "4097", "x", "9223372036854775807", "-9223372036854775808");
        for (final Scope scope : Scope.values()) {
            final Map<String, String> valid =
                    StateQuery.of(scope, FIRST, Detail.values()).toParameters();
            for (final String name : valid.keySet()) {
                final Map<String, String> parameters = new HashMap<>(valid);
                parameters.remove(name);
                assertThatThrownBy(() -> StateQuery.parse(parameters)).hasMessageContaining(name + " is missing");
                for (final String value : values) {
                    parameters.put(name, value);
                    executeIfValid(parameters);
                }
            }
        }
    }

    private void executeIfValid(final Map<String, String> parameters) {
        final StateQuery query;
        try {
            query = StateQuery.parse(parameters);
        } catch (final IllegalArgumentException ex) {
            return;
        }
        assertThat(StatePage.of(history.machine().extract(query)).accounts()).doesNotContainNull();
    }

    private void start(final long seed, final int encodingVersion) {
        final FrameReader frame = new FrameReader();
        whole = new ExchangeView();
        history = new RandomHistory(seed, encodingVersion, (buffer, offset, length, first, count, hash, position) -> {
            frame.wrap(buffer, offset, length).deliver(0, whole);
            whole.onFrameEnd(frame.lastSequence(), position, hash);
        });
        history.run(400);
    }

    private List<Long> interestingIds() {
        final List<Long> ids =
                new ArrayList<>(List.of(-1L, 0L, 1L, 2L, 100L, FIRST, FIRST + 2, SUB_ACCOUNT, Long.MAX_VALUE));
        final StatePage all = StatePage.of(whole, StateQuery.of(Scope.ALL, 0));
        orderIds(all).stream().limit(2).forEach(ids::add);
        all.withdrawals().limit(2).forEach(withdrawal -> ids.add(withdrawal.withdrawalId()));
        return ids;
    }

    private void compare(final StateQuery query) {
        final Set<String> accounts = new LinkedHashSet<>();
        final List<Long> orders = new ArrayList<>();
        forEachPage(query, page -> {
            assertThat(orderIds(page)).hasSizeLessThanOrEqualTo(query.limit());
            if (query.scope().isPaged()) {
                assertThat(page.accounts()).hasSizeLessThanOrEqualTo(query.limit());
            }
            accounts.addAll(describe(page));
            orders.addAll(orderIds(page));
        });
        final StatePage expected = StatePage.of(whole, query);
        assertThat(List.copyOf(accounts)).as("%s", query).isEqualTo(describe(expected));
        assertThat(orders).as("%s", query).isEqualTo(orderIds(expected));
    }

    private void forEachPage(final StateQuery query, final Consumer<StatePage> consumer) {
        Cursor cursor = Cursor.START;
        while (cursor != null) {
            final StateExtract extract = history.machine()
                    .extract(StateQuery.parse(query.startingAt(cursor).toParameters()));
            consumer.accept(StatePage.of(extract));
            cursor = extract.next();
        }
    }

    private static List<Long> orderIds(final StatePage page) {
        return page.accounts().stream()
                .flatMap(account -> account.openOrders().stream())
                .map(OrderView::orderId)
                .toList();
    }

    private List<String> describe(final StatePage page) {
        return page.accounts().stream()
                .map(account -> describe(page, account).toString())
                .toList();
    }

    private List<Object> describe(final StatePage page, final AccountView account) {
        final long tomorrow = TradingVolume.day(history.now()) + 1;
        return List.of(
                account.account(),
                account.isActive(),
                account.master().account(),
                account.subAccounts().stream().map(AccountView::name).toList(),
                account.isSubAccount() ? "" : account.earnedTier() + " " + account.volumeBefore(tomorrow),
                page.openOrderCount(account),
                account.limits(),
                account.instrumentLimits(),
                account.balances().stream()
                        .filter(balance -> balance.total() != 0)
                        .map(balance -> balance.assetId() + " " + balance.available() + " " + balance.held())
                        .toList(),
                account.positions().stream()
                        .filter(held -> !held.position().isBlank())
                        .map(held -> held.instrumentId() + " " + held.position().cost())
                        .toList(),
                account.connections().stream().map(ConnectionView::connectionId).toList(),
                account.openWithdrawals().stream()
                        .map(WithdrawalView::withdrawalId)
                        .toList(),
                page.view().apiKeys().stream()
                        .filter(key -> key.account() == account.account())
                        .map(key -> key + " " + page.view().spendingLimits(key.apiKeyId()))
                        .toList());
    }
}
