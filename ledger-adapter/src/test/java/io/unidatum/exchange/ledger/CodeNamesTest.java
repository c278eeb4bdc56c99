package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.rows.LedgerKind;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.common.TradeKind;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the SQL functions that map stored enum codes to names. */
class CodeNamesTest {
    private final TestPostgres postgres = TestPostgres.shared();

    @Test
    void shouldNameEveryCodeInTheTables() throws SQLException {
        final String database = postgres.createDatabase();

        assertWords(database, "side_name", Side.values(), Side::value);
        assertWords(database, "order_type_name", OrderType.values(), OrderType::value);
        assertWords(database, "time_in_force_name", TimeInForce.values(), TimeInForce::value);
        assertWords(database, "order_status_name", OrderStatus.values(), OrderStatus::value);
        assertWords(database, "cancel_reason_name", CancelReason.values(), CancelReason::value);
        assertWords(database, "instrument_status_name", InstrumentStatus.values(), InstrumentStatus::value);
        assertWords(database, "listing_name", ListingState.values(), ListingState::value);
        assertWords(database, "trade_kind_name", TradeKind.values(), TradeKind::value);
        assertWords(database, "withdrawal_state_name", WithdrawalState.values(), WithdrawalState::value);
        assertWords(database, "entry_kind_name", LedgerKind.values(), LedgerKind::code);
    }

    private <E extends Enum<E>> void assertWords(
            final String database, final String function, final E[] values, final ToIntFunction<E> code)
            throws SQLException {
        final List<E> stored = Stream.of(values)
                .filter(value ->
                        !value.name().equals("NULL_VAL") && !value.name().equals("SBE_UNKNOWN"))
                .toList();
        final String codes = stored.stream()
                .map(value -> "(" + code.applyAsInt(value) + "::smallint)")
                .collect(Collectors.joining(", "));

        assertThat(postgres.query(database, "SELECT " + function + "(code) FROM (VALUES " + codes + ") codes (code)"))
                .as(function + ": a new value needs a migration")
                .containsExactlyElementsOf(stored.stream()
                        .map(value -> value.name().toLowerCase(Locale.ROOT))
                        .toList());
    }
}
