package io.unidatum.exchange.gateway.protocol.websocket;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.account.AccountFacts;
import io.unidatum.exchange.gateway.core.account.AccountFeed;
import io.unidatum.exchange.gateway.core.account.AccountListener;
import io.unidatum.exchange.gateway.core.account.Balance;
import io.unidatum.exchange.gateway.core.account.FundFacts;
import io.unidatum.exchange.gateway.core.account.Funding;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Encodes account events as messages, batched per journal frame, and retains them for clients that reconnect. Confined
 * to the read model's thread, except for opening and closing streams.
 */
public final class AccountStreams implements AccountListener {
    private static final long KEPT_NS = TimeUnit.MINUTES.toNanos(2);
    private static final long KEPT_SIZE = 16 << 20;
    private static final int MAX_LEFT_ACCOUNTS = 20_000;
    /**
     * The maximum total number of orders in the snapshots that are built together after a reload. Clients whose
     * snapshots would exceed it must subscribe again.
     */
    static final int MAX_RELOADED_ORDERS = 50_000;
    /**
     * Maps each account without subscribers to the time at which its last subscriber left, oldest first. These accounts
     * are still followed in case a client reconnects.
     */
    private final Map<Long, Long> left = new LinkedHashMap<>();

    private final RecentMessages recent = new RecentMessages(KEPT_SIZE);
    private final AccountFeed feed;
    private final Supplier<AssetNetworks> networks;
    private List<Message> frame = new ArrayList<>();
    private final Consumer<List<Message>> sink;
    private int reloadedOrders;

    /**
     * A message for all subscribers of an account. A large snapshot consists of several texts. A message with no texts
     * signals that events are missing.
     */
    public record Message(long account, long sequence, List<AccountText> texts) {
        /** Returns the approximate memory footprint in bytes. */
        public int size() {
            int size = 0;
            for (final AccountText text : texts) {
                size += text.size();
            }
            return size;
        }

        /** Whether it must be encoded off the event loop. An event never waits for that, whatever its size. */
        boolean isLargeSnapshot() {
            return texts.get(0) instanceof AccountSnapshot && AccountText.areLarge(texts);
        }
    }

    /** {@code sink} receives the messages of each journal frame on the read model's thread, and must not block. */
    public AccountStreams(
            final AccountFeed feed, final Supplier<AssetNetworks> networks, final Consumer<List<Message>> sink) {
        this.feed = feed;
        this.networks = networks;
        this.sink = sink;
    }

    /**
     * The initial messages of a subscription: a snapshot or the missed messages.
     *
     * @param sequence the last sequence covered; live messages up to it may still arrive as duplicates.
     * @param warning the current staleness warning, or null.
     */
    record InitialMessages(List<AccountText> texts, long sequence, String warning) {}

    /**
     * Opens an account's stream.
     *
     * @param from sequence of the last message that the client has, which is sent again; 0 for a snapshot.
     * @param onCopied runs on the read model's thread, so that what it passes on is in order with the live messages.
     * @return fails with an {@link io.unidatum.exchange.gateway.api.ApiException} 409 CANNOT_RESUME if this gateway no
     *     longer has all missed messages.
     */
    CompletableFuture<?> open(
            final ReadModel readModel,
            final long account,
            final long from,
            final Duration wait,
            final Consumer<InitialMessages> onCopied) {
        follow(account);
        return readModel.isBeyondJournal(from).thenCompose(isBeyond -> {
            if (isBeyond) {
                throw cannotResume();
            }
            final Predicate<AccountFacts> isLong =
                    current -> from == 0 && ReadModel.isLong(0, current.openOrderCount());
            return AccountFacts.queryList(readModel, account, from, wait, isLong, current -> {
                onCopied.accept(initialMessages(readModel, current.require(), from));
                return null;
            });
        });
    }

    private InitialMessages initialMessages(final ReadModel readModel, final AccountFacts account, final long from) {
        forgetLeft(System.nanoTime());
        final String warning = readModel.warning();
        if (from == 0) {
            readModel.admitList(account.openOrderCount());
            final Message snapshot = snapshot(account, warning);
            recent.begin(snapshot);
            return new InitialMessages(snapshot.texts(), account.sequence(), warning);
        }
        final List<Message> missed = recent.from(account.id(), from);
        if (missed == null) {
            throw cannotResume();
        }
        final List<AccountText> texts =
                missed.stream().flatMap(message -> message.texts().stream()).toList();
        return new InitialMessages(texts, account.sequence(), warning);
    }

    private static ApiException cannotResume() {
        return new ApiException(
                409,
                "CANNOT_RESUME",
                "this gateway does not have all messages from there on: subscribe without from_sequence for a "
                        + "snapshot; GET /api/v1/account/fills has the fills in between");
    }

    private synchronized void follow(final long account) {
        left.remove(account);
        feed.follow(account, this);
    }

    /** Schedules the end of an account's stream, after a grace period in which clients can resume. */
    public synchronized void close(final long account) {
        left.put(account, System.nanoTime());
    }

    @Override
    public void onLoaded(final long account, final long deliveredUntil) {
        recent.forget(account);
        final AccountFacts loaded = feed.account(account);
        if (!loaded.exists()) {
            return;
        }
        if (reloadedOrders + loaded.openOrderCount() > MAX_RELOADED_ORDERS) {
            frame.add(new Message(account, loaded.sequence(), List.of()));
        } else {
            reloadedOrders += loaded.openOrderCount();
            final Message snapshot = snapshot(loaded, null);
            recent.begin(snapshot);
            frame.add(snapshot);
        }
    }

    @Override
    public void onOrder(final OrderRecord order) {
        add(order.account(), order.sequence(), new AccountText.OfOrder(order.sequence(), order));
    }

    @Override
    public void onFill(final OrderRecord order, final Fill fill) {
        add("fill", order.account(), fill.sequence(), fill.toJson(order.symbol()));
    }

    @Override
    public void onBalance(final Balance balance) {
        add("balance", balance.account(), balance.sequence(), balance.toJson());
    }

    @Override
    public void onFunding(final Funding funding) {
        if (funding.kind() == Funding.Kind.DEPOSIT) {
            add("deposit", funding.account(), funding.sequence(), FundFacts.deposit(funding));
        } else if (funding.isTransfer()) {
            add(
                    "transfer",
                    funding.account(),
                    funding.sequence(),
                    Json.object()
                            .put("transfer_id", funding.id())
                            .put("asset", funding.asset())
                            .put("amount", Amounts.text(funding.change())));
        } else {
            final long id = Long.parseUnsignedLong(funding.id());
            final ObjectNode withdrawal = feed.account(funding.account()).withdrawal(id, networks.get());
            add("withdrawal", funding.account(), funding.sequence(), withdrawal);
        }
    }

    @Override
    public void onAccount(final AccountFacts account) {
        final ObjectNode json = event("account_status", account.id(), feed.eventSequence());
        json.put("status", OrderRecord.name(account.status()));
        json.set("limits", account.limits());
        add(account.id(), feed.eventSequence(), AccountText.of(json));
    }

    @Override
    public void onDeadManTimer(final AccountFacts account) {
        add("dead_man_timer", account.id(), feed.eventSequence(), account.deadManTimer());
    }

    @Override
    public void onProtection(final long account, final ObjectNode protection) {
        add("maker_protection", account, feed.eventSequence(), protection);
    }

    @Override
    public void onConnection(final long account, final ObjectNode connection) {
        add("connection", account, feed.eventSequence(), connection);
    }

    @Override
    public void onFrameEnd() {
        reloadedOrders = 0;
        if (!frame.isEmpty()) {
            sink.accept(frame);
            frame = new ArrayList<>();
            forgetLeft(System.nanoTime());
        }
    }

    private Message snapshot(final AccountFacts account, final String warning) {
        return new Message(
                account.id(), account.sequence(), new AccountSnapshot(account, networks.get(), warning).texts());
    }

    static ObjectNode event(final String event, final long account, final long sequence) {
        return Json.object()
                .put("type", "account")
                .put("channel", "account")
                .put("snapshot", false)
                .put("event", event)
                .put("account", Long.toUnsignedString(account))
                .put("sequence", sequence);
    }

    private void add(final String name, final long account, final long sequence, final ObjectNode details) {
        add(account, sequence, AccountText.of(event(name, account, sequence).set(name, details)));
    }

    private void add(final long account, final long sequence, final AccountText text) {
        final Message message = new Message(account, sequence, List.of(text));
        recent.add(message);
        frame.add(message);
    }

    private synchronized void forgetLeft(final long nowNs) {
        while (!left.isEmpty()) {
            final long account = left.keySet().iterator().next();
            if (nowNs - left.get(account) <= KEPT_NS && left.size() <= MAX_LEFT_ACCOUNTS) {
                return;
            }
            left.remove(account);
            feed.leave(account, this);
            recent.forget(account);
        }
    }
}
