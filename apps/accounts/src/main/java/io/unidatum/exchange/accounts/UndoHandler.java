package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the undo link of a security notification. The owner says that an intruder made the change, so the link also
 * closes the other ways in which the intruder could return. Thread safe.
 */
record UndoHandler(PeopleDatabase database, UserKeys keys, Firms firms, SecurityNotifier notifier) {
    private static final Logger LOGGER = LoggerFactory.getLogger(UndoHandler.class);
    private static final String FIND_OWNER = Person.COLUMNS + """
            FROM person WHERE person_id IN (
              SELECT person_id FROM withdrawal_address WHERE stop_hash = ?
              UNION SELECT person_id FROM address_book WHERE stop_hash = ?
              UNION SELECT person_id FROM passkey WHERE stop_hash = ?
              UNION SELECT person_id FROM market_key WHERE stop_hash = ?
              UNION SELECT person_id FROM support_request LEFT JOIN link USING (person_id)
                WHERE stop_hash = ? AND (ended_at IS NULL OR link.expires_at > now()))""";

    /** These statements take the token's hash. */
    private static final List<String> UNDO = List.of(
            "DELETE FROM withdrawal_address WHERE stop_hash = ?",
            "UPDATE address_book SET ends_at = NULL, stop_hash = NULL WHERE stop_hash = ?",
            "DELETE FROM passkey WHERE stop_hash = ?",
            // The key itself has already been revoked, together with the user's other keys.
            "UPDATE market_key SET stop_hash = NULL WHERE stop_hash = ?",
            // A change of address has ended once its link is sent, but can be stopped until the link is used.
            "UPDATE support_request SET ended_at = now(), result = 'stopped by the owner', email = NULL"
                    + " WHERE stop_hash = ? AND kind = 'email'");

    /** These statements take the user's id. Each change that they revert has sent the mailbox its own undo link. */
    private static final List<String> UNDO_OTHERS = List.of(
            "DELETE FROM withdrawal_address WHERE person_id = ? AND good_from > now()",
            "UPDATE address_book SET ends_at = NULL, stop_hash = NULL WHERE person_id = ? AND ends_at > now()",
            // A passkey logs in without the password. Older ones stay, because they guard against a stolen mailbox.
            "DELETE FROM passkey WHERE person_id = ? AND created_at > now() - interval '7 days'",
            "DELETE FROM link WHERE person_id = ?",
            "UPDATE support_request SET ended_at = now(), result = 'stopped by the owner', email = NULL"
                    + " WHERE person_id = ? AND ended_at IS NULL");

    void addTo(final PeopleEndpoint endpoint) {
        endpoint.with("POST stop", this::stop);
    }

    /** The change is undone last, so that the link remains usable if an earlier step fails. */
    private AccountsResponse stop(final AccountsRequest request) {
        final byte[] hash = Tokens.hash(request.text("token"));
        final Person owner = ownerOf(hash);
        database.change("UPDATE person SET password_hash = NULL WHERE person_id = ?", owner.id());
        keys.revokeAll(owner);
        final String withdrawals = cancelWithdrawals(owner);
        database.run(connection -> {
            undo(connection, owner, hash);
            notifier.inform(
                    connection,
                    owner,
                    "Your log-in is locked",
                    "A change of your account was undone. Nobody can log in until you choose a new password.\n"
                            + "Pending changes were cancelled, and passkeys of the last 7 days were removed.\n"
                            + withdrawals);
            return null;
        });
        LOGGER.warn("event=warning_undone account={}", owner.account());
        return AccountsResponse.of(Map.of());
    }

    /** Returns the result in words for the owner. A failure must not keep the intruder's other changes in force. */
    private String cancelWithdrawals(final Person owner) {
        try {
            firms.cancelWithdrawals(owner);
            return "Open withdrawals are being cancelled, unless they are already paid. Check them under Funds.";
        } catch (final RequestRefusal ex) {
            LOGGER.warn("event=withdrawals_not_cancelled account={} reason={}", owner.account(), ex.code());
            return "Open withdrawals could not be cancelled. Log in at once, and cancel them under Funds.";
        }
    }

    private Person ownerOf(final byte[] hash) {
        final Person person = database.find(FIND_OWNER, Person::read, hash, hash, hash, hash, hash);
        if (person == null) {
            throw new RequestRefusal(
                    410,
                    "LINK_EXPIRED",
                    "there is nothing left to undo by this link: it has been used, the change has been made, or a"
                            + " later e-mail has a new link");
        }
        return person;
    }

    private static void undo(final Connection connection, final Person owner, final byte[] hash) throws SQLException {
        for (final String statement : UNDO) {
            Sql.change(connection, statement, hash);
        }
        for (final String statement : UNDO_OTHERS) {
            Sql.change(connection, statement, owner.id());
        }
        RecoveryCodes.removeWithoutFactor(connection, owner);
    }
}
