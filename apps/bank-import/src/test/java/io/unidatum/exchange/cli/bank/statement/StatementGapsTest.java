package io.unidatum.exchange.cli.bank.statement;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatementGapsTest {
    @Test
    void shouldReportNothingForConsecutiveStatementsAndPages() {
        final List<StatementPage> pages = List.of(page(8, 1, false, 10, 15), page(8, 2, true, 15, 20));

        assertThat(StatementGaps.between(pages, List.of(page(7, 1, true, 0, 10), page(9, 1, true, 20, 20))))
                .isEmpty();
        assertThat(StatementGaps.between(pages, pages)).isEmpty();
    }

    @Test
    void shouldReportAPageUntilItHasBeenImported() {
        final List<StatementPage> first = List.of(page(7, 1, false, 0, 5));
        final List<StatementPage> second = List.of(page(7, 2, true, 5, 10));

        assertThat(StatementGaps.between(first, List.of()))
                .containsExactly("page 2 of the statement \"S7\" is missing");
        assertThat(StatementGaps.between(second, List.of()))
                .containsExactly("page 1 of the statement \"S7\" is missing");
        assertThat(StatementGaps.between(second, first)).isEmpty();
    }

    @Test
    void shouldReportAGapInTheNumbersOrInTheBalances() {
        final List<StatementPage> known = List.of(page(1, 1, true, 0, 3), page(7, 1, true, 0, 10));

        assertThat(StatementGaps.between(List.of(page(9, 1, true, 10, 20)), known))
                .containsExactly("the statements between the numbers 7 and 9 are missing");
        assertThat(StatementGaps.between(List.of(page(8, 1, true, 12, 20)), known))
                .singleElement()
                .asString()
                .contains("closes with 10", "the opening balance 12");
    }

    private static StatementPage page(
            final int number, final int page, final boolean isLast, final int opening, final int closing) {
        return new StatementPage(
                "DE89",
                "S" + number,
                (long) number,
                page,
                isLast,
                LocalDate.of(2027, 1, number),
                BigDecimal.valueOf(opening),
                BigDecimal.valueOf(closing));
    }
}
