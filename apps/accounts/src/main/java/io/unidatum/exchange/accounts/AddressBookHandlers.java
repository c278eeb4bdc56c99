package io.unidatum.exchange.accounts;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Handles requests that read or change the user's withdrawal address book. Thread safe. */
record AddressBookHandlers(People people, AddressBook book, FactorCheck factors) {
    void addTo(final PeopleEndpoint endpoint) {
        endpoint.with("GET addresses", this::list)
                .with("POST addresses", this::add)
                .with("PUT addresses", this::change)
                .with("DELETE addresses", this::remove);
    }

    private AccountsResponse list(final AccountsRequest request) {
        final Person person = people.of(request.token());
        final AddressBook.State state = book.state(person);
        final List<Map<String, Object>> entries =
                book.list(person).stream().map(AddressBookHandlers::describe).toList();
        final Map<String, Object> body = new LinkedHashMap<>();
        body.put("on", state.isOn());
        body.put("ends_at", state.endsAt() == null ? null : state.endsAt().toString());
        body.put("addresses", entries);
        return AccountsResponse.of(body);
    }

    private static Map<String, Object> describe(final AddressBook.Entry entry) {
        final Map<String, Object> description = new LinkedHashMap<>();
        description.put("id", Long.toString(entry.id()));
        description.put("label", entry.label());
        description.put("asset", entry.asset());
        description.put("address", entry.address());
        if (!entry.beneficiary().isEmpty()) {
            description.put("beneficiary", entry.beneficiary());
        }
        description.put("good_from", entry.goodFrom().toString());
        return description;
    }

    /** Adds an entry that the gateway has checked and normalised. */
    private AccountsResponse add(final AccountsRequest request) {
        final Person person = people.of(request.token());
        final String asset = word(request, "asset");
        final String address = word(request, "address");
        final String beneficiary = Objects.requireNonNullElse(request.optional("beneficiary"), "");
        final String label = request.label();
        factors.require(person, request);
        return AccountsResponse.withMail(book.add(person, label, asset, address, beneficiary));
    }

    /** Reads a field that the e-mail shows without quotes, so that not even a gateway can add sentences to it. */
    private static String word(final AccountsRequest request, final String field) {
        final String text = request.text(field);
        if (!text.matches("[A-Za-z0-9]{1,64}")) {
            throw RequestRefusal.invalid(field, field + " must be 1 to 64 letters and digits");
        }
        return text;
    }

    private AccountsResponse change(final AccountsRequest request) {
        final Person person = people.of(request.token());
        if (!request.body().has("on")) {
            throw RequestRefusal.invalid("on", "on is missing: true or false");
        }
        factors.require(person, request);
        if (request.flag("on")) {
            book.switchOn(person);
            return AccountsResponse.of(Map.of());
        }
        return AccountsResponse.withMail(book.switchOff(person));
    }

    /** Removes an address. This only restricts withdrawals, so it is allowed even if the second factor was stolen. */
    private AccountsResponse remove(final AccountsRequest request) {
        book.remove(people.of(request.token()), request.id());
        return AccountsResponse.of(Map.of());
    }
}
