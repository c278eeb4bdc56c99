package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.accounts.SupportRequests;
import io.unidatum.exchange.cli.bank.PaymentId;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.AdminRunner;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import io.unidatum.exchange.runtime.bank.Iban;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Searches for customers, returns their records and stores operators' notes about them. Thread safe. */
final class CustomerService {
    private static final Set<String> LISTS = Set.of(
            "orders",
            "fills",
            "archived",
            "deposits",
            "arriving",
            "withdrawals",
            "addresses",
            "changes",
            "person",
            "sessions",
            "address-book",
            "sign-up-check",
            "money-checks",
            "requests",
            "name",
            "notes");
    private static final int MAX_WORDS = 10;
    private static final int MAX_NAME_LENGTH = 100;

    private final AdminRunner runner;
    private final NamedQueries queries;
    private final AuditLog audit;

    CustomerService(final AdminRunner runner, final NamedQueries queries, final AuditLog audit) {
        this.runner = runner;
        this.queries = queries;
        this.audit = audit;
    }

    /** Searches by every kind of identifier. Without PostgreSQL, only account numbers and open order ids are found. */
    Map<String, Object> search(final Call call) {
        final String text = plain(call.text("find", ""));
        final List<Map<String, Object>> hits = new ArrayList<>(AdminViews.search(runner.state(), text));
        final Map<String, Object> response = new HashMap<>(Map.of("hits", hits));
        auditAccess(call.person(), text.isEmpty() ? "listed the customers" : AuditLog.SEARCH + text);
        try {
            inRecords(call.person(), text).values().forEach(hits::addAll);
            response.putAll(owners(call.person(), hits.stream().map(hit -> (String) hit.get("account"))));
        } catch (final RequestRefusal | UserError ex) {
            response.put("problem", ex.getMessage());
        }
        response.put("accounts", AdminViews.accounts(runner.state(), hits));
        return response;
    }

    /** Returns the names and e-mail addresses of the accounts that an import names. */
    Map<String, List<Map<String, Object>>> payees(final PageUser person, final Stream<String> accounts) {
        auditAccess(person, "previewed an import");
        return owners(person, accounts);
    }

    private Map<String, List<Map<String, Object>>> owners(final PageUser person, final Stream<String> accounts) {
        final String array = accounts.filter(Objects::nonNull).distinct().collect(Collectors.joining(",", "{", "}"));
        return queries.query(person, List.of("names", "emails"), Map.of("accounts", array));
    }

    private Map<String, List<Map<String, Object>>> inRecords(final PageUser person, final String text) {
        if (text.isEmpty()) {
            return queries.query(person, List.of("newest"), Map.of());
        }
        final List<String> searches = new ArrayList<>(List.of("by-reference"));
        final String words = words(text).map(word -> "'" + word + "':*").collect(Collectors.joining(" & "));
        if (!words.isEmpty()) {
            searches.addAll(List.of("by-email", "by-name"));
        }
        final long number = AdminViews.number(text);
        if (number >= 0) {
            searches.add("by-number");
        }
        final PaymentId payment = new PaymentId(text);
        final long quoted =
                CustomerReference.accountsIn(text).stream().findFirst().orElse(-1L);
        return queries.query(
                person,
                searches,
                Map.of(
                        "text",
                        text,
                        "address",
                        asAddress(text),
                        "number",
                        number,
                        "hash",
                        payment.hex(),
                        "ids",
                        "{" + String.join(",", payment.storedIds()) + "}",
                        "quoted",
                        quoted,
                        "words",
                        words,
                        "email",
                        SupportRequests.keyOf(text)));
    }

    /** Returns the form in which a withdrawal stores an address that is typed in this way. */
    private static String asAddress(final String text) {
        try {
            return Iban.normalise(text, true);
        } catch (final IllegalArgumentException ex) {
            // What looks like a mistyped IBAN may still be a reference, or the address of an old withdrawal.
            return text.replaceAll("\\s", "");
        }
    }

    /** Returns the account's current state in the cluster. */
    Map<String, Object> account(final Call call) {
        return AdminViews.details(runner.state(), numberOf(call));
    }

    /** Returns the requested lists of account history and owner details. */
    Map<String, List<Map<String, Object>>> lists(final Call call) {
        final List<String> names = List.of(call.text("lists", "").split(","));
        if (!LISTS.containsAll(names)) {
            throw new UserError("lists must be some of " + LISTS);
        }
        final long before = AdminViews.number(call.text("before", ""));
        auditAccess(call.person(), "looked at account " + numberOf(call));
        return queries.query(
                call.person(),
                names.stream().distinct().toList(),
                Map.of("account", numberOf(call), "before", before < 0 ? Long.MAX_VALUE : before));
    }

    /** Returns the screening decisions, the held items, the open support requests and the money in closed accounts. */
    Map<String, Object> checks(final Call call) {
        require(call.person());
        final Map<String, Object> response =
                new HashMap<>(queries.query(call.person(), List.of("open-requests", "closed-funds"), Map.of()));
        response.put("checks", runner.checks());
        response.put("held", runner.held());
        return response;
    }

    Object addNote(final Call call) {
        final String text = plain(call.text("text", ""));
        if (text.isEmpty()) {
            throw new UserError("the note is empty");
        }
        return write(call, "add-note", "wrote a note on", text);
    }

    Object setName(final Call call) {
        final String name = plain(call.text("text", "")).replaceAll("\\s+", " ");
        if (name.length() > MAX_NAME_LENGTH) {
            throw new UserError("a name can have at most " + MAX_NAME_LENGTH + " characters");
        }
        return write(call, "set-name", "set the name of", name);
    }

    /** Stores a note or name. The text is kept out of the audit log, where it could not be erased with the customer. */
    private Object write(final Call call, final String statement, final String did, final String text) {
        final PageUser person = call.person();
        require(person);
        account(call);
        audit.note(person.name(), did + " account " + numberOf(call));
        final String words = words(text).collect(Collectors.joining(" "));
        return queries.query(
                person,
                List.of(statement),
                Map.of("account", numberOf(call), "author", person.name(), "text", text, "words", words));
    }

    private void auditAccess(final PageUser person, final String did) {
        if (person.seesCustomers()) {
            audit.noteAccess(person.name(), did);
        }
    }

    private static void require(final PageUser person) {
        if (!person.seesCustomers()) {
            throw new RequestRefusal(403, "ROLE_NEEDED", "this needs the role support or treasury");
        }
    }

    private static long numberOf(final Call call) {
        return AdminViews.number(call.text("account", ""));
    }

    /** Removes the invisible characters that pasted text often contains. */
    private static String plain(final String text) {
        return text.replaceAll("[\\p{Cc}\\u200B\\u200E\\u200F\\u202A-\\u202E\\uFEFF&&[^\\n\\t]]", "")
                .replace('\u00A0', ' ')
                .strip();
    }

    /** Splits text into lower-case words without accents, so that "muller" matches "Müller". */
    private static Stream<String> words(final String text) {
        final String folded = Normalizer.normalize(text, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replace('ı', 'i')
                .replace("ß", "ss");
        return Stream.of(folded.split("[^\\p{L}\\p{N}]+"))
                .filter(word -> !word.isEmpty() && word.length() <= MAX_NAME_LENGTH)
                .limit(MAX_WORDS);
    }
}
