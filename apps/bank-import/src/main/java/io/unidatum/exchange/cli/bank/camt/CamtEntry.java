package io.unidatum.exchange.cli.bank.camt;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.Currencies;
import io.unidatum.exchange.cli.bank.statement.Payee;
import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.cli.bank.statement.Texts;
import io.unidatum.exchange.cli.bank.statement.UnreadableRow;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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

    private static final Pattern DAY = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}");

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

    /** A payment, with the ids that a reversal may share with it. */
    record Payment(PaymentRow row, Set<String> links) {}

    /** {@code booked} is the amount by which the entry changes the balance in the asset's currency. */
    record Booking(BigDecimal booked, List<Payment> payments) {}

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
        return element.all("Amt").stream()
                .map(XmlElement::currency)
                .filter(code -> !code.isEmpty())
                .findFirst()
                .orElse(otherwise);
    }

    /** Returns the signed amount of an entry or a balance, or null if it is malformed. */
    static BigDecimal signedAmount(final XmlElement element) {
        return signed(element.text("Amt"), element.text("CdtDbtInd"));
    }

    /** Reads the entry, and numbers its payments from {@code line}. */
    Booking read(final long line) {
        final BigDecimal amount = signedAmount(entry);
        final boolean counts = amount != null && obstacle() == null;
        return new Booking(counts ? amount : BigDecimal.ZERO, details.size() > 1 ? batch(line) : single(line));
    }

    /** Says why the entry does not change the balance in the asset's currency. Returns null if it does. */
    private String obstacle() {
        if (!Currencies.means(currency, asset.name())) {
            return "it is in " + Texts.quote(currency) + ", not in " + asset.name();
        }
        return status.matches("(?i)BOOK(ED)?") ? null : "its status is " + Texts.quote(status) + ", not BOOK";
    }

    /** A single payment has the entry's amount, because that amount has reached the account after any charges. */
    private List<Payment> single(final long line) {
        final XmlElement only = details.isEmpty() ? entry : details.get(0);
        return List.of(payment(
                line,
                only,
                signedAmount(entry),
                List.of(only.text("Refs/AcctSvcrRef"), id),
                isCollective(only) ? "it is a batch whose payments the statement does not list" : null));
    }

    /** Charges only reduce a credit. If more is booked than the listed payment has, other payments are missing. */
    private boolean isCollective(final XmlElement only) {
        final BigDecimal booked = signed(entry.text("Amt"), "CRDT");
        final Optional<BigDecimal> listed = AMOUNTS.stream()
                .map(path -> signed(amountOf(only, path), "CRDT"))
                .filter(amount -> amount != null && amount.signum() > 0)
                .max(Comparator.naturalOrder());
        final boolean isBatch = entry.all("NtryDtls").size() > 1
                || entry.texts("NtryDtls/Btch/NbOfTxs").stream().anyMatch(count -> !count.equals("1"));
        return isBatch && batchAmounts().isEmpty()
                || booked != null && listed.isPresent() && booked.compareTo(listed.get()) > 0;
    }

    private List<Payment> batch(final long line) {
        final List<String> amounts = batchAmounts();
        final List<String> ids =
                details.stream().map(each -> each.text("Refs/AcctSvcrRef")).toList();
        final boolean hasOwnIds =
                ids.stream().noneMatch(Texts::isPlaceholder) && Set.copyOf(ids).size() == ids.size();
        final String problem = amounts.isEmpty()
                ? "the payments of its batch do not add up to the " + Texts.quote(entry.text("Amt"))
                        + " that the bank has booked"
                : null;
        final List<Payment> payments = new ArrayList<>();
        for (int i = 0; i < details.size(); i++) {
            final XmlElement detail = details.get(i);
            final String amount = amounts.isEmpty() ? amountOf(detail, AMOUNTS.get(0)) : amounts.get(i);
            final String numbered = Texts.isPlaceholder(id) ? "" : id + "/" + (i + 1);
            payments.add(payment(
                    line + i,
                    detail,
                    signed(amount, directionOf(detail)),
                    List.of(hasOwnIds ? ids.get(i) : "", numbered),
                    problem));
        }
        return payments;
    }

    /** Returns amounts of the payments that add up to the entry's amount, or an empty list. */
    private List<String> batchAmounts() {
        final BigDecimal total = signedAmount(entry);
        for (final String path : AMOUNTS) {
            final List<String> amounts =
                    details.stream().map(detail -> amountOf(detail, path)).toList();
            BigDecimal sum = BigDecimal.ZERO;
            for (int i = 0; i < amounts.size() && sum != null; i++) {
                final BigDecimal amount = signed(amounts.get(i), directionOf(details.get(i)));
                sum = amount == null ? null : sum.add(amount);
            }
            if (sum != null && total != null && sum.compareTo(total) == 0) {
                return amounts;
            }
        }
        return List.of();
    }

    /** Returns a payment's amount in the entry's currency, from the preferred place if it is there. */
    private String amountOf(final XmlElement detail, final String preferred) {
        return Stream.concat(Stream.of(preferred), AMOUNTS.stream())
                .flatMap(path -> detail.all(path).stream())
                .filter(amount -> amount.currency().equals(currency))
                .map(XmlElement::text)
                .findFirst()
                .orElse("");
    }

    private String directionOf(final XmlElement detail) {
        final String own = detail.text("CdtDbtInd");
        return own.isEmpty() ? direction : own;
    }

    /** {@code ids} are the bank's ids of the payment, the most specific first. Each is optional. */
    private Payment payment(
            final long line,
            final XmlElement detail,
            final BigDecimal amount,
            final List<String> ids,
            final String doubt) {
        final List<String> references = ids.stream()
                .filter(each -> !Texts.isPlaceholder(each))
                .distinct()
                .toList();
        final String payer = detail.text("RltdPties/Dbtr/Nm", "RltdPties/Dbtr/Pty/Nm", "RltdPties/UltmtDbtr/Nm");
        final String text = text(detail);
        final Payee payee = Payee.quotedIn(text + "|" + payer + "|" + String.join("|", references));
        final boolean reverses =
                isReversal || hasReversalCode(detail) || !detail.all("RtrInf").isEmpty();
        final boolean isInAsset = Currencies.means(currency, asset.name());
        final PaymentRow.Kind kind;
        String problem = null;
        if (amount == null ? directionOf(detail).equals("DBIT") : amount.signum() < 0) {
            kind = reverses ? PaymentRow.Kind.REVERSAL : PaymentRow.Kind.DEBIT;
        } else {
            problem = unreadable(amount);
            kind = problem == null ? PaymentRow.Kind.CREDIT : PaymentRow.Kind.OTHER;
        }
        PaymentRow row = new PaymentRow(
                line,
                kind,
                amount != null && isInAsset ? asset.unitsOrZero(amount.abs()) : 0,
                payee.account(),
                date,
                references,
                PaymentRow.Remittance.of(payer, text, text),
                problem);
        if (kind == PaymentRow.Kind.CREDIT) {
            row = row.withProblem(reverses ? "it reverses a debit, such as a withdrawal that has come back" : doubt)
                    .withProblem(payee.problem());
        }
        final Set<String> links = Stream.concat(LINKS.stream().map(detail::text), references.stream())
                .filter(link -> !Texts.isPlaceholder(link))
                .collect(Collectors.toSet());
        return new Payment(row, links);
    }

    /** Says why a payment is no booked credit in the asset. Returns null if it is one. */
    private String unreadable(final BigDecimal amount) {
        if (obstacle() != null) {
            return obstacle();
        }
        if (amount == null || amount.signum() == 0) {
            return "it has no valid amount and direction";
        }
        try {
            asset.units(amount);
            return date == null ? "it has no valid date" : null;
        } catch (final UnreadableRow ex) {
            return ex.getMessage();
        }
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
            return null;
        }
        return direction.equals("DBIT") ? new BigDecimal(amount).negate() : new BigDecimal(amount);
    }
}
