package io.unidatum.exchange.cli.bank.statement;

import static io.unidatum.exchange.cli.bank.statement.Statements.read;
import static io.unidatum.exchange.cli.bank.statement.Statements.stops;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.bank.statement.Corrections.Balances;
import org.junit.jupiter.api.Test;

class BalanceCheckTest {
    private static final String HEADER = "Date,Description,Amount,Fee,Balance\n";

    @Test
    void shouldStopIfAFeeIsMisreadInAnyRow() {
        final String deducted =
                HEADER + "2027-01-01,RF33141001,100.00,0.00,100.00\n2027-01-02,Rent,-50.00,1.00,49.00\n";
        final String included = deducted.replace("49.00", "50.00");

        assertThat(stops(deducted)).isEmpty();
        assertThat(stops(deducted, "Fee=ignore"))
                .singleElement()
                .asString()
                .startsWith("the balance in line 3 is 49.00, but the rows lead to 50");
        assertThat(stops(included)).hasSize(1);
        assertThat(stops(included, "Fee=ignore")).isEmpty();
    }

    @Test
    void shouldReadAFilteredExportOnlyIfItsBalancesAreIgnored() {
        final String file = HEADER + "2027-01-01,RF33141001,100.00,,100.00\n2027-01-09,RF33141001,50.00,,120.00\n";
        final Corrections ignoring = new Corrections();
        ignoring.balances = Balances.IGNORE;

        assertThat(stops(file)).singleElement().asString().contains("line 3 is 120.00", "--balances ignore");
        assertThat(read(file, KeptReading.NONE, ignoring).statement().stops()).isEmpty();
    }

    @Test
    void shouldFollowTheNewestRowFirstAndOneBalanceADay() {
        final Statement file = read(HEADER + """
                2027-01-02,RF33141001,7.00,,112.00
                2027-01-02,RF33141001,5.00,,
                2027-01-01,RF33141001,100.00,,100.00
                """).statement();

        assertThat(file.stops()).isEmpty();
        assertThat(file.closing()).isEqualByComparingTo("112");
    }

    @Test
    void shouldCompareTheRowsWithTheOpeningAndClosingBalance() {
        final String file = """
                Anfangssaldo;1.000,00 EUR
                Buchungstag;Typ;Verwendungszweck;Betrag
                01.12.26;Ein;RF33141001;100,00
                02.12.26;Aus;Erstattung RF06141002;30,00
                ;;Endsaldo;1.070,00
                """;

        assertThat(stops(file, "Typ=ignore")).singleElement().asString().contains("the closing balance is 1070.00");
        assertThat(stops(file, "Typ=direction:Ein")).isEmpty();
        assertThat(read(file).statement().closing()).isEqualByComparingTo("1070");
    }

    @Test
    void shouldStopIfEverySignIsInverted() {
        assertThat(stops(HEADER + "2027-01-01,Rent,10.00,,90.00\n2027-01-02,Refund RF33141001,20.00,,70.00\n"))
                .hasSize(1);
    }

    @Test
    void shouldLeaveOutOtherCurrenciesAndAllowForPendingRows() {
        assertThat(stops("""
                        Date,Text,Amount,Currency,State,Balance
                        2027-01-01,RF33141001,5.00,EUR,Completed,15.00
                        2027-01-01,a,9.00,USD,Completed,900.00
                        2027-01-02,b,-3.00,EUR,Pending,
                        2027-01-02,c,-1.00,EUR,Completed,14.00
                        2027-01-03,d,2.00,EUR,Pending,16.00
                        """)).isEmpty();
    }
}
