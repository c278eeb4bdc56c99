package io.unidatum.exchange.accounts;

import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.RejectMemory;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetApiKeyEncoder;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the cluster commands that the {@code accounts} role is allowed to use. Each call blocks until the result
 * arrives. Thread safe.
 */
final class KeyCommands {
    private static final Logger LOGGER = LoggerFactory.getLogger(KeyCommands.class);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(8);

    private final SecureRandom random = new SecureRandom();
    private final ClusterClient client;

    KeyCommands(final ClusterClient client) {
        this.client = client;
    }

    /** Opens an account. Returns false if it already exists. */
    boolean open(final long account) {
        final CommandEncoder commands = commandsFor(account);
        commands.createAccount().feeTier((short) 0);
        final RejectReason reason = send(commands);
        if (reason == RejectReason.ALREADY_EXISTS) {
            return false;
        }
        require(reason);
        return true;
    }

    /** Gives a firm's accounts the status closed. It is safe to repeat. */
    void close(final long master) {
        final CommandEncoder commands = commandsFor(master);
        commands.closeAccount().reason("closed with its owner's log-in");
        final RejectReason reason = send(commands);
        if (reason == RejectReason.ACCOUNT_BLOCKED) {
            throw blocked();
        }
        if (reason == RejectReason.ACCOUNT_IN_USE) {
            throw new RequestRefusal(409, "NOT_EMPTY", "the account still has open orders or withdrawals");
        }
        require(reason);
    }

    static RequestRefusal blocked() {
        return new RequestRefusal(403, RejectReason.ACCOUNT_BLOCKED.name(), "an account of the firm is blocked");
    }

    /** Moves a closed account's whole balance to the house. A repetition finds nothing to move, and fails. */
    void moveDust(final FirmFunds.Balance balance) {
        final CommandEncoder commands = commandsFor(balance.account());
        balance.encodeMove(commands);
        final RejectReason reason = send(commands);
        if (reason != RejectReason.NONE) {
            throw failed(new IllegalStateException("the dust of account " + balance.account() + " stays: " + reason));
        }
    }

    /** Asks the payer to fail a withdrawal. A withdrawal that has ended meanwhile needs no cancel. */
    void cancelWithdrawal(final long account, final long withdrawal) {
        final CommandEncoder commands = commandsFor(account);
        commands.cancelWithdrawal().withdrawalId(withdrawal);
        final RejectReason reason = send(commands);
        if (reason != RejectReason.UNKNOWN_WITHDRAWAL) {
            require(reason);
        }
    }

    /** Creates or updates a key. */
    void set(final KeyTerms key, final boolean enabled) {
        final CommandEncoder commands = commandsFor(key.account());
        final SetApiKeyEncoder command = commands.setApiKey();
        command.apiKeyId(key.id())
                .generation(key.generation())
                .enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE)
                .expireTime(key.expiresAt() == null ? 0 : nanoseconds(key.expiresAt()))
                .networks(key.networks());
        command.permissions().clear().read(true).trade(key.mayTrade()).withdraw(key.mayWithdraw());
        if (enabled) {
            require(send(commands));
        } else {
            disable(commands);
        }
    }

    /** Sets a key's spending limit for one asset. */
    void limit(final KeyTerms key, final SpendingLimit limit) {
        final CommandEncoder commands = commandsFor(key.account());
        limit.encode(commands, key.id());
        final RejectReason reason = send(commands);
        if (reason == RejectReason.UNKNOWN_ASSET) {
            throw RequestRefusal.invalid(SpendingLimits.FIELD, "there is no asset " + limit.asset());
        }
        require(reason);
    }

    /** Disables a key and clears its permissions. Only keys of closed accounts have no permissions. */
    void tombstone(final long account, final long key, final long generation) {
        final CommandEncoder commands = commandsFor(account);
        commands.setApiKey()
                .apiKeyId(key)
                .generation(generation)
                .enabled(BooleanType.FALSE)
                .expireTime(0)
                .networks("")
                .permissions()
                .clear();
        disable(commands);
    }

    /** Returns the sequence of the last event in the journal, which covers every command completed so far. */
    long journalEnd() {
        try {
            return client.journalEnd(TIMEOUT_NS).join();
        } catch (final CompletionException ex) {
            throw failed(ex);
        }
    }

    private static long nanoseconds(final Instant time) {
        return TimeUnit.MILLISECONDS.toNanos(time.toEpochMilli());
    }

    private CommandEncoder commandsFor(final long account) {
        return new CommandEncoder()
                .requestId(random.nextLong(), random.nextLong())
                .account(account)
                .validUntil(client.clusterTimeNs() + TIMEOUT_NS);
    }

    /**
     * Sends a command that disables a key. An API_KEY_CAPACITY rejection is ignored: it means that the key does not
     * exist in the cluster, so there is nothing to disable.
     */
    private void disable(final CommandEncoder command) {
        final RejectReason reason = send(command);
        if (reason != RejectReason.API_KEY_CAPACITY) {
            require(reason);
        }
    }

    private RejectReason send(final CommandEncoder command) {
        try {
            final CommandResult result = client.send(command.buffer(), command.offset(), command.length(), TIMEOUT_NS)
                    .join();
            return result.rejectReason();
        } catch (final CompletionException | CommandFailedException ex) {
            throw failed(ex);
        }
    }

    private static RequestRefusal failed(final RuntimeException reason) {
        LOGGER.warn("event=command_failed reason={}", reason.toString());
        return new RequestRefusal(
                503,
                "NO_LEADER",
                "the exchange cannot do this right now, and nothing was changed: try again in a moment");
    }

    private static void require(final RejectReason reason) {
        if (reason == RejectReason.API_KEY_REVOKED) {
            throw new RequestRefusal(409, reason.name(), "the new key has been revoked meanwhile: try again");
        }
        if (RejectMemory.isCapacity(reason)) {
            final String what =
                    switch (reason) {
                        case ACCOUNT_CAPACITY -> "accounts: try again later";
                        case API_KEY_CAPACITY -> "API keys and sessions: revoke one, or try again later";
                        default -> "spending limits: try again later";
                    };
            throw new RequestRefusal(422, reason.name(), "the exchange has no room for more " + what);
        }
        if (reason != RejectReason.NONE) {
            LOGGER.error("event=command_rejected reason={}", reason);
            throw new RequestRefusal(
                    503,
                    "NOT_SET_UP",
                    "accounts are not set up on this exchange (" + reason
                            + "): tell its operator, see /docs/administration#user-accounts");
        }
    }
}
