package io.unidatum.exchange.gateway.core.destination;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.runtime.bank.Iban;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Checks that a bank can pay an account: it is an IBAN, or the beneficiary ends with its bank's code. Stateless. */
final class BankAccounts {
    /** ISO 20022 allows 34 characters for an account. */
    private static final Pattern ACCOUNT_NUMBER = Pattern.compile("(?=.*[0-9])[A-Za-z0-9]{1,34}");

    /**
     * The code is everything after the first label, so a second bank cannot be named. The SQL function
     * {@code people.bank_code} finds the same text. "BIC" needs its comma, because it also occurs in names.
     */
    private static final Pattern LABELLED_CODE =
            Pattern.compile("(?i)(?:\\b(sort code|routing number|bank code)|, ?(BIC))(?![a-z])(.*)");

    private static final Pattern SEPARATORS = Pattern.compile("[ :.\\p{Pd}]");
    private static final Pattern BIC = Pattern.compile("[A-Z0-9]{4}([A-Z]{2})[A-Z0-9]{2}([A-Z0-9]{3})?");
    private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());

    /** SWIFT uses this code, which ISO 3166 lacks. */
    private static final String KOSOVO = "XK";

    private static final int[] ROUTING_WEIGHTS = {3, 7, 1};

    private BankAccounts() {}

    /**
     * Checks a normalised payee.
     *
     * @throws ApiException INVALID_ADDRESS or INVALID_BANK_CODE.
     */
    static void check(final Payee payee) {
        if (Iban.isValid(payee.address())) {
            return;
        }
        // The address book compares no bank's code for an account that looks like an IBAN.
        if (Iban.hasShape(payee.address())) {
            throw DestinationRules.invalidAddress("this IBAN is mistyped: check its country and its digits");
        }
        if (!ACCOUNT_NUMBER.matcher(payee.address()).matches()) {
            throw DestinationRules.invalidAddress("this is not a bank account: give an IBAN, or an account number");
        }
        final Matcher found = LABELLED_CODE.matcher(payee.beneficiary());
        if (!found.find()) {
            throw invalidCode("an account without an IBAN needs its bank's code after the beneficiary's name, as in"
                    + " \"Ann Lee, sort code 20-00-00\"; the other labels are routing number, BIC and bank code");
        }
        final String label = found.group(1) == null ? found.group(2) : found.group(1);
        checkCode(
                label.toLowerCase(Locale.ROOT),
                SEPARATORS.matcher(found.group(3)).replaceAll("").toUpperCase(Locale.ROOT));
    }

    private static void checkCode(final String label, final String code) {
        switch (label) {
            case "sort code" -> require(code.matches("[0-9]{6}"), "a sort code has 6 digits");
            case "routing number" ->
                require(isRoutingNumber(code), "this routing number is mistyped: check its 9 digits");
            case "bic" -> require(isBic(code), "this BIC is mistyped: it has 8 or 11 letters and digits");
            default -> require(code.matches("(?=.*[0-9])[A-Z0-9]{3,11}"), "a bank code has 3 to 11 digits and letters");
        }
    }

    private static boolean isRoutingNumber(final String code) {
        if (!code.matches("[0-9]{9}")) {
            return false;
        }
        final int sum = IntStream.range(0, code.length())
                .map(at -> (code.charAt(at) - '0') * ROUTING_WEIGHTS[at % ROUTING_WEIGHTS.length])
                .sum();
        return sum > 0 && sum % 10 == 0;
    }

    private static boolean isBic(final String code) {
        final Matcher parts = BIC.matcher(code);
        return parts.matches() && (COUNTRIES.contains(parts.group(1)) || KOSOVO.equals(parts.group(1)));
    }

    private static void require(final boolean isValid, final String problem) {
        if (!isValid) {
            throw invalidCode(problem + ". Write nothing after it");
        }
    }

    private static ApiException invalidCode(final String message) {
        return ApiError.badRequest("INVALID_BANK_CODE", message);
    }
}
