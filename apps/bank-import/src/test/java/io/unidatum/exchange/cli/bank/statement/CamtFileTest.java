package io.unidatum.exchange.cli.bank.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Generators;
import io.unidatum.exchange.testing.property.Property;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CamtFileTest {
    private static final String PAYMENT = entry("10.00", "CRDT", "A1", detail("RF33 1410 01", ""));

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReadAPaymentInOldAndNewVersions(final boolean isNew) {
        final String old = statement(PAYMENT);
        final String file = isNew
                ? old.replace("001.02", "001.08")
                        .replace("BOOK", "<Cd>BOOK</Cd>")
                        .replace("<Nm>Ann Müller</Nm>", "<Pty><Nm>Ann Müller</Nm></Pty>")
                        .replace("<Dt>2027-01-02</Dt>", "<DtTm>2027-01-02T23:30:00-05:00</DtTm>")
                        .replaceAll("<(/?)([A-Z])", "<$1c:$2")
                        .replace("xmlns", "xmlns:c")
                : old;

        assertThat(read(file).rows())
                .containsExactly(new PaymentRow(
                        1,
                        PaymentRow.Kind.CREDIT,
                        1_000_000_000,
                        1001,
                        LocalDate.of(2027, 1, 2),
                        List.of("A1"),
                        Set.of("A1"),
                        new PaymentRow.Remittance("Ann Müller", "rf33141001", "RF33 1410 01"),
                        null));
        assertThat(open(file).warnings(List.of())).isEmpty();
        assertThat(read(file).closing()).isEqualByComparingTo("110");
    }

    @Test
    void shouldKnowAPaymentByAllOfItsIds() {
        final String id = "<Refs><AcctSvcrRef>T1</AcctSvcrRef></Refs>";

        assertThat(read(statement(entry("10.00", "CRDT", "A1", detail("RF33141001", id))))
                        .rows())
                .flatExtracting(PaymentRow::references)
                .containsExactly("T1", "A1");
    }

    @Test
    void shouldCountAStatementOnce() {
        final String twins = PAYMENT.replace("A1", "").repeat(2);
        final String original = "<Stmt><Id>1</Id>" + twins + "</Stmt>";
        final String copy =
                "<Stmt><Id>1</Id><CpyDplctInd>DUPL</CpyDplctInd>" + PAYMENT + PAYMENT.replace("A1", "A2") + "</Stmt>";

        assertThat(outcomes(document("<Stmt>%s</Stmt><Stmt>%s</Stmt>".formatted(PAYMENT, PAYMENT.replace("A1", "A2")))))
                .containsExactly("10", "10");
        assertThat(outcomes(document("<Stmt><Id>1</Id>%s</Stmt><Stmt><Id>1</Id>%s</Stmt>"
                        .formatted(PAYMENT, PAYMENT.replace("A1", "T1")))))
                .containsExactly("10", "it may repeat line 1, from another statement");
        assertThat(outcomes(document(original + copy + original))).containsExactly("10", "10");
        assertThat(outcomes(document(original + original.replace("<Id>1", "<Id>2"))))
                .endsWith("it may repeat line 1, from another statement")
                .filteredOn("10"::equals)
                .hasSize(2);
    }

    @Test
    void shouldReadEachPageOfAStatement() {
        final String page = "<Stmt><Id>1</Id><StmtPgntn><PgNb>%d</PgNb><LastPgInd>%b</LastPgInd></StmtPgntn>"
                + PAYMENT.replace("A1", "") + "</Stmt>";
        final String file = document(page.formatted(1, false) + page.formatted(2, true));

        assertThat(outcomes(file)).containsExactly("10", "10");
        final String whole = "<Stmt><Id>1</Id>" + PAYMENT.replace("A1", "").repeat(2) + "</Stmt>";
        for (final String statements : List.of(
                whole + page.formatted(1, false) + page.formatted(2, true),
                page.formatted(1, false) + page.formatted(2, true) + whole)) {
            assertThat(outcomes(document(statements))).filteredOn("10"::equals).hasSize(2);
        }
        assertThat(open(file).warnings(List.of())).isEmpty();
        assertThat(open(document(page.formatted(1, false))).warnings(List.of()))
                .containsExactly("page 2 of the statement \"1\" is missing");
    }

    @Test
    @Slow
    void shouldReadTheMostPaymentsOfOrdinarySize() {
        final String entries = IntStream.range(0, Statement.MAX_ROWS)
                .mapToObj(i -> PAYMENT.replace("A1", "A" + i) + " ".repeat(2_000))
                .collect(Collectors.joining());

        assertThat(outcomes(statement(entries))).hasSize(Statement.MAX_ROWS).containsOnly("10");
    }

    @Test
    void shouldCreditTheBookedAmountRatherThanTheInstructedOne() {
        assertThat(outcomes(statement(entry("10.00", "CRDT", "A1", detail("RF33141001", amount("12.00"))))))
                .containsExactly("10");
        assertThat(outcomes(statement(entry("10.00", "CRDT", "A1", detail("RF33141001", amount("1.00"))))))
                .containsExactly("it is a batch whose payments are not listed");
        assertThat(outcomes(statement(PAYMENT.replace("Ann Müller", "DB")))).containsExactly("10");
    }

    @Test
    void shouldSplitABatchOnlyIfItsPaymentsAddUp() {
        final String details = detail("RF33141001", amount("4.00"))
                + detail("RF06141002", "<AmtDtls><TxAmt>" + amount("6.00") + "</TxAmt></AmtDtls>");

        assertThat(read(statement(entry("10.00", "CRDT", "B", details))).rows())
                .extracting(PaymentRow::account, PaymentRow::amount, PaymentRow::reference, PaymentRow::problem)
                .containsExactly(tuple(1001L, 400_000_000L, "B/1", null), tuple(1002L, 600_000_000L, "B/2", null));
        assertThat(outcomes(statement(entry("9.50", "CRDT", "B", details))))
                .hasSize(2)
                .allMatch(problem -> problem.contains("do not add up to the \"9.50\""));
        assertThat(outcomes(statement(
                        entry("10.00", "CRDT", "B", "<Btch><NbOfTxs>2</NbOfTxs></Btch>" + detail("RF33141001", "")))))
                .containsExactly("it is a batch whose payments are not listed");
    }

    @Test
    void shouldCreditNoRowThatIsPendingForeignOrAReturn() {
        assertThat(outcomes(statement(PAYMENT.replace("BOOK", "PDNG")
                        + PAYMENT.replace("<Sts>BOOK</Sts>", "")
                        + PAYMENT.replace("EUR", "CHF")
                        + PAYMENT.replace("<Sts>", "<RvslInd>true</RvslInd><Sts>")
                        + PAYMENT.replace("<RmtInf>", "<RtrInf/><RmtInf>")
                        + PAYMENT.replace("10.00", "1,000"))))
                .containsExactly(
                        "its status is \"PDNG\", not BOOK",
                        "its status is \"\", not BOOK",
                        "it is in \"CHF\", not in EUR",
                        "it reverses a debit, such as a withdrawal that has come back",
                        "it reverses a debit, such as a withdrawal that has come back",
                        "it has no valid amount, direction or date");
    }

    @Test
    void shouldLinkAReversalToItsPaymentByTheirIds() {
        final String id = "<Refs><EndToEndId>E7</EndToEndId></Refs>";
        final String file = statement(entry("10.00", "CRDT", "A1", detail("RF33141001", id))
                + entry("10.00", "DBIT", "A2", detail("Storno", id)).replace("<Sts>", "<RvslInd>true</RvslInd><Sts>"));

        assertThat(read(file).rows())
                .extracting(PaymentRow::kind, PaymentRow::links)
                .containsExactly(
                        tuple(PaymentRow.Kind.CREDIT, Set.of("A1", "E7")),
                        tuple(PaymentRow.Kind.REVERSAL, Set.of("A2", "E7")));
        assertThat(open(file).warnings(List.of()))
                .singleElement()
                .asString()
                .contains("is 110.00, but its entries lead to 100.00");
    }

    @Test
    void shouldResolveNoEntity(@TempDir final Path folder) throws IOException {
        final Path other = Files.writeString(folder.resolve("other.txt"), "RF06141002");
        final String file = statement(entry("10.00", "CRDT", "A1", detail("&other;", "")));
        final String type = "<!DOCTYPE Document [<!ENTITY other SYSTEM \"" + other.toUri() + "\">]>";

        assertThatThrownBy(() -> read(file.replace("<Document", type + "<Document")))
                .hasMessageContaining("document type");
        assertThatThrownBy(() -> read(file)).hasMessageContaining("malformed");
    }

    @Test
    @Slow
    void shouldNameTheCauseOfAFileThatItCannotRead() {
        final String file = statement(PAYMENT);

        assertThatThrownBy(() -> read(file.substring(0, file.length() - 30)))
                .hasMessageContaining("is the file complete");
        assertThatThrownBy(() -> read(file.replace("BkToCstmrStmt", "BkToCstmrAcctRpt")))
                .hasMessageContaining("camt.052");
        assertThatThrownBy(() -> read(statement("<a>".repeat(100_000)))).hasMessageContaining("levels deep");
        assertThatThrownBy(() -> read(statement("<Ntry/>".repeat(Statement.MAX_ROWS + 1))))
                .hasMessageContaining("more than 10000 rows");
        assertThatThrownBy(() -> read(statement("<a/>".repeat(2_000_001)))).hasMessageContaining("2000000 elements");
    }

    @Test
    @Slow
    void shouldFailOnlyWithACauseForADamagedFile() {
        final String batch = entry("7", "CRDT", "B", detail("a", amount("3")) + detail("b", amount("4")));
        Property.tries(500).check(inputs -> {
            final StringBuilder file = new StringBuilder(statement(PAYMENT + batch));
            for (int i = inputs.draw("changes", Generators.integers(1, 3)); i > 0; i--) {
                // Damage to a tag only makes the document malformed, so the change goes into a value.
                final int from = inputs.draw("position", Generators.uniformIntegers(0, file.length() - 4));
                file.insert(file.indexOf(">", from) + 1, (char) (inputs.draw("byte", Generators.bytes()) & 0xFF));
            }
            final Throwable failure = catchThrowable(() -> read(file.toString()));
            if (failure != null) {
                assertThat(failure).isInstanceOf(UserError.class);
            }
        });
    }

    private static CamtFile open(final String text) {
        return new CamtFile(new StringReader(text), new Asset(5, "EUR", 2));
    }

    private static Statement read(final String text) {
        return open(text).statement();
    }

    private static List<String> outcomes(final String text) {
        return read(text).rows().stream()
                .map(row -> row.problem() == null ? Decimal8.format(row.amount()) : row.problem())
                .toList();
    }

    private static String statement(final String entries) {
        return document(
                "<Stmt><Id>1</Id>" + balance("OPBD", "100.00") + balance("CLBD", "110.00") + entries + "</Stmt>");
    }

    private static String document(final String statements) {
        return """
                <?xml version="1.0" encoding="UTF-8"?>
                <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt>
                %s</BkToCstmrStmt></Document>
                """.formatted(statements);
    }

    private static String balance(final String type, final String value) {
        return "<Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry></Tp>%s<CdtDbtInd>CRDT</CdtDbtInd></Bal>"
                .formatted(type, amount(value));
    }

    private static String entry(final String value, final String direction, final String id, final String details) {
        return """
                <Ntry>%s<CdtDbtInd>%s</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2027-01-02</Dt></BookgDt>
                <AcctSvcrRef>%s</AcctSvcrRef><NtryDtls>%s</NtryDtls></Ntry>
                """.formatted(amount(value), direction, id, details);
    }

    private static String detail(final String text, final String fields) {
        return """
                <TxDtls>%s<RltdPties><Dbtr><Nm>Ann Müller</Nm></Dbtr></RltdPties>
                <RmtInf><Ustrd>%s</Ustrd></RmtInf></TxDtls>""".formatted(fields, text);
    }

    private static String amount(final String value) {
        return "<Amt Ccy=\"EUR\">" + value + "</Amt>";
    }
}
