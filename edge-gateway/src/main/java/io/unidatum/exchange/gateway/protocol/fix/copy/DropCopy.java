package io.unidatum.exchange.gateway.protocol.fix.copy;

import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.account.AccountChange;
import io.unidatum.exchange.gateway.core.account.Execution;
import io.unidatum.exchange.gateway.core.account.Executions;
import io.unidatum.exchange.gateway.core.account.Following;
import io.unidatum.exchange.gateway.core.account.Funding;
import io.unidatum.exchange.gateway.core.auth.ApiKeyDirectory;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import io.unidatum.exchange.gateway.protocol.fix.session.FixLogon;
import io.unidatum.exchange.gateway.protocol.fix.session.FixService;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import quickfix.Group;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

/**
 * The FIX drop copy service. It streams the events of every account for which the client has presented a key, once each
 * and in order. It resumes from the session's stored position, however long the client was disconnected.
 */
public final class DropCopy implements FixService {
    private static final int MAX_ACCOUNTS = 500;

    private final Executions executions;
    private final ApiKeyDirectory keys;
    private final Map<FixClient, Following> followings = new ConcurrentHashMap<>();

    public DropCopy(final Executions executions, final ApiKeyDirectory keys) {
        this.executions = executions;
        this.keys = keys;
    }

    @Override
    public void check(final FixLogon logon) {
        callersOf(logon);
    }

    @Override
    public void onLogon(final FixClient client) {
        final Map<Long, Caller> callers;
        final boolean wantsFunding = FixValues.isYes(client.logon(), Tags.FUNDING_EVENTS);
        final boolean withSubAccounts = FixValues.isYes(client.logon(), Tags.SUB_ACCOUNTS);
        try {
            callers = callersOf(client);
        } catch (final ApiException ex) {
            // A key has changed since the check.
            client.logout(ex.error().message());
            return;
        }
        followings.put(
                client,
                executions.followAll(
                        callers.keySet(),
                        withSubAccounts,
                        client.position(),
                        change -> {
                            if (wantsFunding || change instanceof Execution) {
                                deliver(client, callers, change, withSubAccounts || callers.size() > 1);
                            }
                        },
                        client::hasRoom));
    }

    @Override
    public void onMessage(final FixClient client, final Message message) throws UnsupportedMessageType {
        throw new UnsupportedMessageType();
    }

    @Override
    public void onLogout(final FixClient client) {
        final Following following = followings.remove(client);
        if (following != null) {
            following.close();
        }
    }

    /**
     * Authenticates all keys in the Logon and returns the callers by account. Each account needs its own key, and all
     * keys sign the same text.
     */
    private static Map<Long, Caller> callersOf(final FixLogon client) {
        final Map<Long, Caller> callers = new HashMap<>();
        callers.put(client.caller().account(), client.caller());
        for (final Group group : client.logon().getGroups(Tags.FURTHER_KEYS)) {
            final String key = group.getOptionalString(Tags.FURTHER_KEY).orElse("");
            final Caller caller = client.prove(
                    key, group.getOptionalString(Tags.FURTHER_SIGNATURE).orElse(null));
            if (!caller.mayRead()) {
                throw new ApiException(403, "NOT_PERMITTED", "the API key " + key + " may not read its account");
            }
            callers.putIfAbsent(caller.account(), caller);
        }
        if (callers.size() > MAX_ACCOUNTS) {
            throw new ApiException(400, "TOO_MANY_ACCOUNTS", "a drop copy may follow " + MAX_ACCOUNTS + " accounts");
        }
        return callers;
    }

    private void deliver(
            final FixClient client,
            final Map<Long, Caller> callers,
            final AccountChange change,
            final boolean namesAccount) {
        final long account = change instanceof Funding funding
                ? funding.account()
                : ((Execution) change).order().account();
        final Caller caller = callers.getOrDefault(account, callers.get(keys.firmOf(account)));
        if (keys.isUnchanged(caller)) {
            client.send(CopyMessages.of(change, namesAccount), change.position());
        } else {
            onLogout(client);
            client.logout("the API key of account " + Long.toUnsignedString(caller.account())
                    + " was changed or has expired: log on with a valid one");
        }
    }
}
