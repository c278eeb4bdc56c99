package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    private final XmlElement entry;
    private final List<XmlElement> details;
    private final String currency;
    private final String direction;
    private final String date;
    private final String status;
    private final boolean isReversal;

    /**
     * A payment of the entry.
     *
     * @param cells its values, in the order of {@link CamtFile#HEADINGS}.
     * @param problem why it must not be credited, or null.
     */
    record Payment(List<String> cells, boolean isReversal, Set<String> links, String problem) {}

    /** {@code accountCurrency} applies if the entry names none. */
    CamtEntry(final XmlElement entry, final String accountCurrency) {
        this.entry = entry;
        details = entry.all("NtryDtls/TxDtls");
        currency = currencyOf(entry, accountCurrency);
        direction = entry.text("CdtDbtInd");
        // The day is that of the bank's time zone.
        date = entry.text("BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm")
                .replaceFirst("^([0-9]{4}-[0-9]{2}-[0-9]{2}).*", "$1");
        // The standard requires a status, so a missing one does not count as booked.
        final String given = entry.text("Sts/Cd", "Sts/Prtry", "Sts");
        status = given.isEmpty() ? "missing" : given;
        isReversal = Set.of("true", "1").contains(entry.text("RvslInd")) || hasReversalCode(entry);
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

    /** Returns the amount by which the entry changes the balance in a currency. */
    BigDecimal booked(final String asset) {
        final BigDecimal amount = signedAmount(entry);
        return amount != null && Statuses.isBooked(status) && Currencies.means(currency, asset)
                ? amount
                : BigDecimal.ZERO;
    }

    /** A single payment has the entry's amount, because that amount has reached the account after any charges. */
    List<Payment> payments() {
        if (details.size() > 1) {
            return batch();
        }
        final XmlElement only = details.isEmpty() ? entry : details.get(0);
        final String id = Stream.of(only.text("Refs/AcctSvcrRef"), entry.text("AcctSvcrRef"))
                .filter(each -> !RowReader.isPlaceholder(each))
                .findFirst()
                .orElse("");
        return List.of(payment(
                only,
                entry.text("Amt"),
                direction,
                id,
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

    private List<Payment> batch() {
        final List<String> amounts = batchAmounts();
        final List<String> ids =
                details.stream().map(each -> each.text("Refs/AcctSvcrRef")).toList();
        final boolean hasOwnIds = ids.stream().noneMatch(RowReader::isPlaceholder)
                && Set.copyOf(ids).size() == ids.size();
        final String batchId = entry.text("AcctSvcrRef");
        final String problem = amounts.isEmpty()
                ? "the payments of its batch do not add up to the " + UnreadableRow.quote(entry.text("Amt"))
                        + " that the bank has booked"
                : null;
        final List<Payment> payments = new ArrayList<>();
        for (int i = 0; i < details.size(); i++) {
            final XmlElement detail = details.get(i);
            final String numbered = RowReader.isPlaceholder(batchId) ? "" : batchId + "/" + (i + 1);
            payments.add(payment(
                    detail,
                    amounts.isEmpty() ? amountOf(detail, AMOUNTS.get(0)) : amounts.get(i),
                    directionOf(detail),
                    hasOwnIds ? ids.get(i) : numbered,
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

    private Payment payment(
            final XmlElement detail, final String amount, final String mark, final String id, final String problem) {
        final BigDecimal number = signed(amount, "CRDT");
        final List<String> cells = List.of(
                date,
                id,
                detail.text("RltdPties/Dbtr/Nm", "RltdPties/Dbtr/Pty/Nm", "RltdPties/UltmtDbtr/Nm"),
                text(detail),
                number == null ? "" : number.toPlainString(),
                mark,
                currency,
                status);
        final Set<String> links = Stream.concat(LINKS.stream().map(detail::text), Stream.of(id))
                .filter(link -> !RowReader.isPlaceholder(link))
                .collect(Collectors.toSet());
        return new Payment(
                cells,
                isReversal || hasReversalCode(detail) || !detail.all("RtrInf").isEmpty(),
                links,
                number == null && problem == null ? UnreadableRow.quote(amount) + " is not an amount" : problem);
    }

    /** Lines of the remittance text may break a reference. Other fields are set apart, so that none runs on. */
    private String text(final XmlElement detail) {
        final List<String> parts = new ArrayList<>(List.of(String.join(" ", detail.texts("RmtInf/Ustrd"))));
        TEXTS.forEach(path -> parts.addAll(detail.texts(path)));
        detail.texts("Refs/EndToEndId").stream()
                .filter(CustomerReference::isAttemptedIn)
                .forEach(parts::add);
        if (details.size() <= 1) {
            parts.addAll(entry.texts("AddtlNtryInf"));
        }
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
