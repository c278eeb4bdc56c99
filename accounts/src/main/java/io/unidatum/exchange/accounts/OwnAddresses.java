package io.unidatum.exchange.accounts;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Handles requests that read or change the user's withdrawal address book. Thread safe. */
record OwnAddresses(People people, AddressBook book, MarketKeys keys, FactorCheck factors, Warnings warnings) {
    void addTo(final PeopleEndpoint endpoint) {
        endpoint.with("GET addresses", this::list)
                .with("POST addresses", this::add)
                .with("PUT addresses", this::change)
                .with("DELETE addresses", this::remove)
                .with("POST stop", this::stop);
    }

    private Answer list(final Question question) {
        final Person person = people.of(question.token());
        final AddressBook.State state = book.state(person);
        final List<Map<String, Object>> entries =
                book.list(person).stream().map(OwnAddresses::describe).toList();
        final Map<String, Object> body = new LinkedHashMap<>();
        body.put("on", state.isOn());
        body.put("ends_at", state.endsAt() == null ? null : state.endsAt().toString());
        body.put("addresses", entries);
        return Answer.of(body);
    }

    private static Map<String, Object> describe(final AddressBook.Entry entry) {
        final Map<String, Object> description = new LinkedHashMap<>();
        description.put("id", Long.toString(entry.id()));
        description.put("label", entry.label());
        description.put("asset", entry.asset());
        description.put("address", entry.address());
        description.put("good_from", entry.goodFrom().toString());
        return description;
    }

    private Answer add(final Question question) {
        final Person person = people.of(question.token());
        final String asset = question.text("asset").strip().toUpperCase(Locale.ROOT);
        if (!asset.matches("[A-Z0-9]{1,16}")) {
            throw Refusal.invalid("asset", "asset must be a name such as BTC");
        }
        final String address = question.text("address").strip();
        if (!address.matches("[A-Za-z0-9]{1,64}")) {
            throw Refusal.invalid("address", "address must be 1 to 64 letters and digits");
        }
        final String label = question.label();
        factors.require(person, question);
        return Answer.told(book.add(person, label, asset, address));
    }

    private Answer change(final Question question) {
        final Person person = people.of(question.token());
        if (!question.body().has("on")) {
            throw Refusal.invalid("on", "on is missing: true or false");
        }
        factors.require(person, question);
        if (question.flag("on")) {
            book.switchOn(person);
            return Answer.of(Map.of());
        }
        return Answer.told(book.switchOff(person));
    }

    /** Removes an address. This only restricts withdrawals, so it is allowed even if the second factor was stolen. */
    private Answer remove(final Question question) {
        book.remove(people.of(question.token()), question.id());
        return Answer.of(Map.of());
    }

    /**
     * Handles the undo link of a security notification. The attacker has a session and may have created keys, so all
     * are revoked first. If that fails, the link remains usable.
     */
    private Answer stop(final Question question) {
        final String token = question.text("token");
        keys.endAll(warnings.whose(token));
        warnings.undo(token);
        return Answer.of(Map.of());
    }
}
