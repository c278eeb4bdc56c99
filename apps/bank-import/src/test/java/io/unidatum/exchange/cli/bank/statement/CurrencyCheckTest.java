package io.unidatum.exchange.cli.bank.statement;

import static io.unidatum.exchange.cli.bank.statement.Statements.stops;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CurrencyCheckTest {
    private static final String TABLE = "\n\nDate,Description,Amount\n2027-01-02,RF33141001,400000.00";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Statement of account 4711, currency: HUF",
                "Account 4711 (HUF)",
                "Currency,huf",
                "Forint account 4711",
                "All amounts in dollars",
                "Konto in Franken",
                "Amounts in $",
                "Devizanem: Ft",
                "Kontoauszug in Schweizer Franken",
                "Account 4711 (huf)",
                "Balance,1200HUF",
                "Balance: 1 200 Ft",
                "Swiss franc account",
                "Hesap (TRY)",
                "Account in USD, rate to EUR 0.9"
            })
    void shouldStopIfTheTitleNamesAnotherCurrency(final String title) {
        assertThat(stops(title + TABLE)).singleElement().asString().startsWith("line 1 names the currency");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Statement of account 4711, currency: EUR",
                "ALL TRANSACTIONS",
                "Real Estate Ltd, Frankfurt",
                "BOB SMITH PTE LTD",
                "Currency: all",
                "Balance,€1200",
                "IBAN DE89 3704 0044 0532 0130 00"
            })
    void shouldNotTakeOtherWordsForCurrencies(final String title) {
        assertThat(stops(title + TABLE)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"Dollar account,0", "US Dollar account,0", "Canadian Dollar account,1"})
    void shouldTellCurrenciesOfOneNameApart(final String title, final int stops) {
        final Asset usd = new Asset(1, "USD", 2);
        final CsvFile file = CsvFile.read(Sheet.of(title + TABLE, usd), usd, KeptReading.NONE, new Corrections());

        assertThat(file.statement().stops()).hasSize(stops);
    }

    @Test
    void shouldReadAStatementOfSeveralCurrenciesThatNamesThemInEachRow() {
        assertThat(stops("Accounts: EUR and USD\nText,Amount,Currency\nRF33141001,5,EUR"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "account,Amount (USD)\n1001,5",
                "account,AmountHUF\n1001,5",
                "account,Amount,Balance (USD)\n1001,5,5",
                "account,Amount,Balance\n1001,5,5 USD"
            })
    void shouldStopIfAColumnIsInAnotherCurrency(final String file) {
        assertThat(stops(file)).singleElement().asString().contains("is not in EUR");
    }
}
