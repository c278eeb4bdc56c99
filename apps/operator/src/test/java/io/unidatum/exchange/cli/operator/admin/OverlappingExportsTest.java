package io.unidatum.exchange.cli.operator.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.runtime.bank.CustomerReference;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Generators;
import io.unidatum.exchange.testing.property.Property;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Exports the same payments in overlapping files of changing layouts, and imports each file. */
@Slow
class OverlappingExportsTest extends BankHarness {
    private static final int DAYS = 14;
    private static final long FIRST_ACCOUNT = 1001;
    private static final int ACCOUNTS = 3;
    private static final int FILES = 14;
    private static final DateTimeFormatter DOTTED = DateTimeFormatter.ofPattern("dd.MM.yy");
    private static final DateTimeFormatter AMERICAN = DateTimeFormatter.ofPattern("M/d/yyyy");

    private record Payment(int id, long account, BigDecimal amount, LocalDate date) {
        String reference() {
            return CustomerReference.of(account);
        }
    }

    private record Layout(String head, Function<Payment, String> row, String tail, String encoding) {
        byte[] export(final Stream<Payment> payments) {
            return payments.map(row)
                    .collect(Collectors.joining("\r\n", head + "\r\n", tail))
                    .getBytes(Charset.forName(encoding));
        }
    }

    private static final List<Layout> LAYOUTS = List.of(
            csv("Date,Description,Amount", "UTF-8", p -> p.date() + ",Müller " + p.reference() + "," + p.amount()),
            csv(
                    "Date;Description;Amount",
                    "UTF-16",
                    p -> AMERICAN.format(p.date()) + ";Müller " + p.reference() + ";" + p.amount()),
            csv("Date,Description,Amount", "UTF-8", p -> p.date() + ",SEPA credit " + p.reference() + "," + p.amount()),
            csv(
                    "Id,Date,Memo,Amount",
                    "UTF-8",
                    p -> "E" + p.id() + "," + p.date() + "," + p.reference() + "," + p.amount()),
            csv(
                    "Tx id,Value date,Paid in,Details",
                    "UTF-8",
                    p -> "X" + p.id() + "," + p.date().plusDays(2) + "," + p.amount() + "," + p.reference()),
            csv(
                    "Auszug USD\r\n\r\nBuchungstag;Verwendungszweck;Betrag;S/H",
                    "windows-1252",
                    p -> DOTTED.format(p.date()) + ";Überweisung " + p.reference() + ";"
                            + p.amount().toString().replace('.', ',') + ";H"),
            camt(p -> "", p -> ""),
            camt(p -> "E" + p.id(), p -> ""),
            camt(p -> "E" + p.id(), p -> "T" + p.id()));

    /** Each try has a year of its own, because all tries share the ledger. */
    private static int year = 2026;

    @Test
    void shouldCreditNoPaymentTwice() {
        Property.tries(3).check(inputs -> {
            final Random random = new Random(inputs.draw("seed", Generators.uniformIntegers(0, Integer.MAX_VALUE - 1)));
            final LocalDate start = LocalDate.of(year++, 1, 13);
            final List<Payment> payments = payments(random, start);
            final List<String> earlier = credits();
            for (int file = 0; file < FILES; file++) {
                final LocalDate first = start.plusDays(random.nextInt(DAYS) - 2L);
                final LocalDate last = first.plusDays(random.nextInt(6));
                credit(
                        LAYOUTS.get(random.nextInt(LAYOUTS.size())),
                        payments.stream()
                                .filter(p ->
                                        !p.date().isBefore(first) && !p.date().isAfter(last)));
            }
            // A complete export leaves no payment without a row, so every missing credit is made or reported.
            final String output = credit(LAYOUTS.get(random.nextInt(LAYOUTS.size())), payments.stream());

            final Map<String, Long> paid = count(payments.stream()
                    .map(p ->
                            p.account() + " " + p.amount().stripTrailingZeros().toPlainString()));
            final List<String> credits = credits();
            earlier.forEach(credits::remove);
            final Map<String, Long> credited = count(credits.stream());
            assertThat(credited).isNotEmpty().allSatisfy((payment, times) -> assertThat(times)
                    .as(payment)
                    .isLessThanOrEqualTo(paid.getOrDefault(payment, 0L)));
            assertThat(credited.keySet()).as(output).isEqualTo(paid.keySet());
        });
    }

    /** Half of the payments have a round amount, which the customer pays again, also on the same day. */
    private static List<Payment> payments(final Random random, final LocalDate start) {
        final List<Payment> payments = new ArrayList<>();
        for (int i = 0; i < 3 * DAYS; i++) {
            final BigDecimal amount = BigDecimal.valueOf(random.nextBoolean() ? 5000 : 10_001 + i, 2);
            payments.add(new Payment(
                    start.getYear() * 1000 + i,
                    FIRST_ACCOUNT + random.nextInt(ACCOUNTS),
                    amount,
                    start.plusDays(i / 3)));
        }
        return payments;
    }

    private static String credit(final Layout layout, final Stream<Payment> payments) {
        try {
            final Path file = Files.write(folder.resolve("export"), layout.export(payments));
            final String output = admin("import", "USD", file.toString(), "--confirm", "--credit");
            assertThat(output).containsPattern("^(Credited|Nothing to credit)");
            return output;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private static List<String> credits() {
        final List<String> credits = new ArrayList<>();
        try {
            for (long account = FIRST_ACCOUNT; account < FIRST_ACCOUNT + ACCOUNTS; account++) {
                for (final String deposit : deposits(account)) {
                    credits.add(account + " " + deposit.split(" ")[0]);
                }
            }
        } catch (final SQLException ex) {
            throw new IllegalStateException(ex);
        }
        return credits;
    }

    private static Map<String, Long> count(final Stream<String> payments) {
        return payments.collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    private static Layout csv(final String header, final String encoding, final Function<Payment, String> row) {
        return new Layout(header, row, "", encoding);
    }

    private static Layout camt(final Function<Payment, String> entryId, final Function<Payment, String> ownId) {
        return new Layout(
                "<?xml version=\"1.0\"?><Document><BkToCstmrStmt><Stmt>",
                p -> """
                        <Ntry><Amt Ccy="USD">%s</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>
                        <BookgDt><Dt>%s</Dt></BookgDt><AcctSvcrRef>%s</AcctSvcrRef><NtryDtls><TxDtls>
                        <Refs><AcctSvcrRef>%s</AcctSvcrRef></Refs><RmtInf><Ustrd>%s</Ustrd></RmtInf>
                        </TxDtls></NtryDtls></Ntry>
                        """.formatted(p.amount(), p.date(), entryId.apply(p), ownId.apply(p), p.reference()),
                "</Stmt></BkToCstmrStmt></Document>",
                "UTF-8");
    }
}
