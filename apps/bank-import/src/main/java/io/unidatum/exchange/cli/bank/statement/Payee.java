package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.util.Set;

/**
 * The account that a row is for.
 *
 * @param account 0 if the row names none, or several.
 * @param problem why the account is 0, or null.
 */
public record Payee(long account, String problem) {
    /** Finds the customer's reference in a text. */
    public static Payee quotedIn(final String text) {
        final Set<Long> quoted = CustomerReference.accountsIn(text);
        if (quoted.size() == 1) {
            return new Payee(quoted.iterator().next(), null);
        }
        if (quoted.size() > 1) {
            return new Payee(0, "it has the references of several accounts: " + quoted);
        }
        return new Payee(
                0,
                CustomerReference.isAttemptedIn(text)
                        ? "the customer's reference is mistyped"
                        : "it has no customer's reference");
    }
}
