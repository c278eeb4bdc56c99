package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.bank.statement.PaymentRow.Kind;
import io.unidatum.exchange.cli.bank.statement.PaymentRow.Remittance;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An entry of a camt.053 statement. It is one booking, which is one payment or a batch of payments. */
final class CamtEntry {
    private static final Pattern AMOUNT = Pattern.compile("\\+?(?:[0-9]{1,18}(?:\\.[0-9]{0,18})?|\\.[0-9]{1,18})");

    /** The places of a payment's amount in a batch, which vary with the version and the bank. */
    private static final List<String> AMOUNTS =
            List.of("Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/CntrValAmt/Amt", "AmtDtls/InstdAmt/Amt");

    private static final List<String> TEXTS =
            List.of("RmtInf/Strd/CdtrRefInf/Ref", "RmtInf/Strd/AddtlRmtInf", "AddtlTxInf");

    /** The ids that a reversal may share with the payment that it takes back. */
    private static final List<String> LINKS = List.of("Refs/UETR", "Refs/TxId", "Refs/EndToEndId", "Refs/AcctSvcrRef");

    /** The sub-families of ISO's bank transaction codes for a returned or a cancelled payment. */
    private static final Set<String> REVERSAL_CODES = Set.of("RRTN", "RPCR", "ARET", "AREV", "XRTN", "UPDD");

    private static final Pattern DAY = Pattern.compile("(?:19|20)[0-9]{2}-[0-9]{2}-[0-9]{2}");

    private final XmlElement entry;
    private final Asset asset;
    private final List<XmlElement> details;
    private final String currency;
    private final String direction;
    private final String id;
    private final LocalDate date;
    private final String status;
    private final boolean isReversal;
    private final String entryText;

    /** {@code accountCurrency} applies if the entry names none. */
    CamtEntry(final XmlElement entry, final String accountCurrency, final Asset asset) {
        this.entry = entry;
        this.asset = asset;
        details = entry.all("NtryDtls/TxDtls");
        currency = currencyOf(entry, accountCurrency);
        direction = entry.text("CdtDbtInd");
        id = entry.text("AcctSvcrRef");
        date = day(entry.text("BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm"));
        status = entry.text("Sts/Cd", "Sts/Prtry", "Sts");
        isReversal = Set.of("true", "1").contains(entry.text("RvslInd")) || hasReversalCode(entry);
        entryText = details.size() > 1 ? "" : entry.text("AddtlNtryInf");
    }

    /** Returns the day of a date or a time in the bank's time zone, or null. */
    static LocalDate day(final String text) {
        final Matcher day = DAY.matcher(text);
        try {
            return day.lookingAt() ? LocalDate.parse(day.group()) : null;
        } catch (final DateTimeException ex) {
            return null;
        }
    }

    static String currencyOf(final XmlElement element, final String otherwise) {
        final List<XmlElement> amounts = element.all("Amt");
        return amounts.isEmpty() || amounts.get(0).currency().isEmpty()
                ? otherwise
                : amounts.get(0).currency();
    }

    /** Returns the signed amount of an entry or a balance, or 0 if it is malformed. */
    static BigDecimal signedAmount(final XmlElement element) {
        return signed(element.text("Amt"), element.text("CdtDbtInd"));
    }

    /** Returns the amount by which the entry changes the balance in the asset's currency. */
    BigDecimal booked() {
        return obstacle() == null ? signedAmount(entry) : BigDecimal.ZERO;
    }

    /** Says why the entry does not change the balance in the asset's currency. Returns null if it does. */
    private String obstacle() {
        if (!Currencies.means(currency, asset.name())) {
            return "it is in " + Texts.quote(currency) + ", not in " + asset.name();
        }
        return status.matches("(?i)BOOK(ED)?") ? null : "its status is " + Texts.quote(status) + ", not BOOK";
    }

    /** Numbers the payments from a line. A single payment has the entry's amount, which is that after any charges. */
    List<PaymentRow> payments(final long line) {
        if (details.size() > 1) {
            return batch(line);
        }
        final XmlElement only = details.isEmpty() ? entry : details.get(0);
        final PaymentRow row = payment(line, only, signedAmount(entry), only.text("Refs/AcctSvcrRef"), id);
        return List.of(isCollective(only) ? row.withProblem("it is a batch whose payments are not listed") : row);
    }

    /** Charges only reduce a credit. If more is booked than the listed payment has, other payments are missing. */
    private boolean isCollective(final XmlElement only) {
        final BigDecimal booked = booked().abs();
        final List<BigDecimal> listed = AMOUNTS.stream()
                .map(path -> amountOf(only, path).abs())
                .filter(amount -> amount.signum() > 0)
                .toList();
        final boolean isBatch = entry.all("NtryDtls").size() > 1
                || entry.texts("NtryDtls/Btch/NbOfTxs").stream().anyMatch(count -> !count.equals("1"));
        return isBatch && batchPath().isEmpty() || !listed.isEmpty() && booked.compareTo(Collections.max(listed)) > 0;
    }

    private List<PaymentRow> batch(final long line) {
        final Optional<String> path = batchPath();
        final List<String> ids =
                details.stream().map(each -> each.text("Refs/AcctSvcrRef")).toList();
        final boolean hasOwnIds =
                ids.stream().noneMatch(Texts::isPlaceholder) && Set.copyOf(ids).size() == ids.size();
        final String problem = "the payments of its batch do not add up to the " + Texts.quote(entry.text("Amt"));
        final List<PaymentRow> payments = new ArrayList<>();
        for (int i = 0; i < details.size(); i++) {
            final BigDecimal amount = amountOf(details.get(i), path.orElse(AMOUNTS.get(0)));
            final String numbered = Texts.isPlaceholder(id) ? "" : id + "/" + (i + 1);
            final PaymentRow row = payment(line + i, details.get(i), amount, hasOwnIds ? ids.get(i) : "", numbered);
            payments.add(path.isPresent() ? row : row.withProblem(problem + " that the bank has booked"));
        }
        return payments;
    }

    /** Returns the place of the payments' amounts at which they add up to the entry's amount. */
    private Optional<String> batchPath() {
        return AMOUNTS.stream().filter(this::addsUp).findFirst();
    }

    private boolean addsUp(final String path) {
        final Stream<BigDecimal> amounts = details.stream().map(detail -> amountOf(detail, path));
        return amounts.reduce(BigDecimal.ZERO, BigDecimal::add).compareTo(signedAmount(entry)) == 0;
    }

    /** Returns a payment's amount in the entry's currency, from the preferred place if it is there. */
    private BigDecimal amountOf(final XmlElement detail, final String preferred) {
        return Stream.concat(Stream.of(preferred), AMOUNTS.stream())
                .flatMap(path -> detail.all(path).stream())
                .filter(amount -> amount.currency().equals(currency))
                .map(amount -> signed(amount.text(), directionOf(detail)))
                .findFirst()
                .orElse(BigDecimal.ZERO);
    }

    private String directionOf(final XmlElement detail) {
        final String own = detail.text("CdtDbtInd");
        return own.isEmpty() || details.size() == 1 ? direction : own;
    }

    /** {@code ids} are the bank's ids of the payment, the most specific first. Each is optional. */
    private PaymentRow payment(final long line, final XmlElement detail, final BigDecimal amount, final String... ids) {
        final List<String> references = Stream.of(ids)
                .filter(each -> !Texts.isPlaceholder(each))
                .distinct()
                .toList();
        final Set<String> links = Stream.concat(LINKS.stream().map(detail::text), references.stream())
                .filter(link -> !Texts.isPlaceholder(link))
                .collect(Collectors.toSet());
        final String payer = detail.text("RltdPties/Dbtr/Nm", "RltdPties/Dbtr/Pty/Nm", "RltdPties/UltmtDbtr/Nm");
        final String text = text(detail);
        final long account = PaymentRow.only(CustomerReference.accountsIn(text + "|" + payer + "|" + references));
        final boolean reverses =
                isReversal || hasReversalCode(detail) || !detail.all("RtrInf").isEmpty();
        final long units = Currencies.means(currency, asset.name()) ? asset.units(amount) : 0;
        final Kind kind;
        final String problem;
        if (directionOf(detail).equals("DBIT")) {
            kind = reverses ? Kind.REVERSAL : Kind.DEBIT;
            problem = null;
        } else if (obstacle() != null || units == 0 || date == null) {
            kind = Kind.OTHER;
            problem = Objects.toString(obstacle(), "it has no valid amount, direction or date");
        } else {
            kind = Kind.CREDIT;
            problem = reverses ? "it reverses a debit, such as a withdrawal that has come back" : null;
        }
        final Remittance remittance = Remittance.of(payer, text, text);
        return new PaymentRow(line, kind, units, account, date, references, links, remittance, problem);
    }

    /** Lines of the remittance text may break a reference. Other fields are set apart, so that none runs on. */
    private String text(final XmlElement detail) {
        final List<String> parts = new ArrayList<>(List.of(String.join(" ", detail.texts("RmtInf/Ustrd"))));
        TEXTS.forEach(path -> parts.addAll(detail.texts(path)));
        detail.texts("Refs/EndToEndId").stream()
                .filter(CustomerReference::isAttemptedIn)
                .forEach(parts::add);
        parts.add(entryText);
        return parts.stream().filter(part -> !part.isEmpty()).distinct().collect(Collectors.joining(" | "));
    }

    private static boolean hasReversalCode(final XmlElement element) {
        return REVERSAL_CODES.contains(element.text("BkTxCd/Domn/Fmly/SubFmlyCd"));
    }

    private static BigDecimal signed(final String amount, final String direction) {
        if (!AMOUNT.matcher(amount).matches() || !Set.of("CRDT", "DBIT").contains(direction)) {
            return BigDecimal.ZERO;
        }
        return direction.equals("DBIT") ? new BigDecimal(amount).negate() : new BigDecimal(amount);
    }
}
