package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Stores the users of the operators' page in a file that only its owner can read. Thread safe. */
final class PeopleFile {
    static final String NAME = "people.json";

    private final JsonFile<PageUser[]> file;
    private final Map<String, PageUser> people = new TreeMap<>();

    PeopleFile(final Path file) {
        this.file = new JsonFile<>(file, PageUser[].class);
        this.file.read().ifPresent(kept -> {
            for (final PageUser person : kept) {
                people.put(person.name(), person);
            }
        });
    }

    /** Finds a person by name; null if there is none. */
    synchronized PageUser find(final String name) {
        return people.get(name);
    }

    /** Returns a name's record, which has no roles if the name is unknown or its operator has been removed. */
    synchronized PageUser record(final String name) {
        return people.getOrDefault(name, new PageUser(name, Set.of(), null, null, 0));
    }

    /** Returns an operator who can log in, and throws if there is none of this name. */
    PageUser active(final String name) {
        final PageUser person = record(name);
        if (!person.may(OperatorRole.VIEWER)) {
            throw new UserError("there is no operator named " + name);
        }
        return person;
    }

    /** Returns whether anybody but the named operator has a role. */
    synchronized boolean hasOther(final String name, final OperatorRole role) {
        return people.values().stream()
                .anyMatch(person -> person.may(role) && !person.name().equals(name));
    }

    synchronized List<PageUser> all() {
        return List.copyOf(people.values());
    }

    synchronized void put(final PageUser person) {
        final PageUser before = people.put(person.name(), person);
        try {
            file.write(people.values().toArray(PageUser[]::new));
        } catch (final UserError ex) {
            if (before == null) {
                people.remove(person.name());
            } else {
                people.put(person.name(), before);
            }
            throw ex;
        }
    }
}
