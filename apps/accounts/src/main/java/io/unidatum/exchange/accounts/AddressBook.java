package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages each user's allowlist of withdrawal addresses.
 *
 * <p>Adding an address or disabling the allowlist sends an e-mail and takes effect only after a waiting period, during
 * which the owner can cancel the change. The code that pays withdrawals enforces the allowlist through
 * {@code people.withdrawal_obstacle}. Thread safe.
 */
record AddressBook(AccountsContext context, PeopleDatabase database, SecurityNotifier notifier) {
    private static final int MAX_ADDRESSES = 50;
    private static final Logger LOGGER = LoggerFactory.getLogger(AddressBook.class);

    /** An allowlisted address, usable from {@code goodFrom}. The beneficiary is empty unless it was given. */
    record Entry(long id, String label, String asset, String address, String beneficiary, Instant goodFrom) {}

    /** Indicates whether the allowlist is enforced. {@code endsAt} is null unless it is scheduled to be disabled. */
    record State(boolean isOn, Instant endsAt) {}

    List<Entry> list(final Person person) {
        return database.list(
                "SELECT address_id, label, asset, address, coalesce(beneficiary, ''), good_from"
                        + " FROM withdrawal_address WHERE person_id = ? ORDER BY asset, label, address_id",
                row -> new Entry(
                        row.getLong(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getString(5),
                        row.getTimestamp(6).toInstant()),
                person.id());
    }

    State state(final Person person) {
        final State state = database.find(
                "SELECT ends_at FROM address_book WHERE person_id = ? AND (ends_at IS NULL OR ends_at > now())",
                row -> new State(
                        true,
                        row.getTimestamp(1) == null ? null : row.getTimestamp(1).toInstant()),
                person.id());
        return state == null ? new State(false, null) : state;
    }

    /** Adds an address and notifies the owner. Returns the e-mail text in development mode, otherwise null. */
    String add(
            final Person person,
            final String label,
            final String asset,
            final String address,
            final String beneficiary) {
        final List<Entry> before = list(person);
        if (before.stream()
                .anyMatch(
                        entry -> entry.asset().equals(asset) && entry.address().equals(address))) {
            throw new RequestRefusal(
                    409,
                    "ADDRESS_KNOWN",
                    "this address is already in your address book: to change it, remove it first");
        }
        if (before.size() >= MAX_ADDRESSES) {
            throw new RequestRefusal(
                    409, "TOO_MANY_ADDRESSES", "an address book can have at most " + MAX_ADDRESSES + " addresses");
        }
        final String token = Tokens.random();
        final String message = database.run(connection -> {
            Sql.change(
                    connection,
                    "INSERT INTO withdrawal_address"
                            + " (person_id, label, asset, address, beneficiary, good_from, stop_hash)"
                            + " VALUES (?, ?, ?, ?, nullif(?, ''), now() + ? * interval '1 second', ?)"
                            + " ON CONFLICT DO NOTHING",
                    person.id(),
                    label,
                    asset,
                    address,
                    beneficiary,
                    context.addressWait.toSeconds(),
                    Tokens.hash(token));
            return notifier.notifyWithUndo(
                    connection,
                    person,
                    "New withdrawal address",
                    "Withdrawals of " + asset + " from your account can go to " + address + " ("
                            + SecurityNotifier.quote(label) + ")" + WithdrawalMail.beneficiary(beneficiary) + " "
                            + context.describeWaitingPeriod() + ".",
                    token);
        });
        LOGGER.info("event=withdrawal_address_added account={}", person.account());
        return message;
    }

    void remove(final Person person, final long id) {
        database.run(connection -> {
            final String address = Sql.find(
                    connection,
                    "DELETE FROM withdrawal_address WHERE person_id = ? AND address_id = ? RETURNING address",
                    row -> row.getString(1),
                    person.id(),
                    id);
            if (address == null) {
                throw new RequestRefusal(404, "UNKNOWN_ADDRESS", "there is no such address in your address book");
            }
            notifier.inform(
                    connection, person, "Withdrawal address removed", address + " is no longer in your address book.");
            return null;
        });
    }

    /** Restricts withdrawals to the address book, with immediate effect. */
    void switchOn(final Person person) {
        database.run(connection -> {
            final int changed = Sql.change(
                    connection,
                    "INSERT INTO address_book AS b (person_id) VALUES (?) ON CONFLICT (person_id)"
                            + " DO UPDATE SET ends_at = NULL, stop_hash = NULL WHERE b.ends_at IS NOT NULL",
                    person.id());
            if (changed > 0) {
                notifier.inform(
                        connection, person, "Address book turned on", "Withdrawals can now go only to its addresses.");
            }
            return null;
        });
    }

    /**
     * Allows withdrawals to any address after the waiting period. Returns the e-mail text in development mode,
     * otherwise null.
     */
    String switchOff(final Person person) {
        final State state = state(person);
        if (!state.isOn() || state.endsAt() != null) {
            return null;
        }
        final String token = Tokens.random();
        return database.run(connection -> {
            Sql.change(
                    connection,
                    "UPDATE address_book SET ends_at = now() + ? * interval '1 second', stop_hash = ?"
                            + " WHERE person_id = ? AND ends_at IS NULL",
                    context.addressWait.toSeconds(),
                    Tokens.hash(token),
                    person.id());
            return notifier.notifyWithUndo(
                    connection,
                    person,
                    "Your address book is being turned off",
                    "Withdrawals from your account can go to any address " + context.describeWaitingPeriod() + ".",
                    token);
        });
    }
}
