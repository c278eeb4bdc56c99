package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.client.market.Book;
import io.unidatum.exchange.client.market.BookListener;
import io.unidatum.exchange.client.market.OrderAction;
import io.unidatum.exchange.client.market.RestingOrder;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Derives books, trades and level 3 from the read model's books, and hands them on at the end of each journal frame.
 * Nothing is sent until the read model has caught up, so that replayed history does not appear to be live. Confined to
 * the read model's thread, except for the methods of {@link OrderSource}.
 */
public final class JournalFeed implements BookListener<Book>, OrderSource, Agent {
    /** The pause after a snapshot, for each order of its book. It limits the share of this thread that copies take. */
    private static final long PAUSE_NS_PER_ORDER = 1_000;

    private static final List<Channel> LEVEL3_CHANNELS = List.of(Channel.LEVEL3, Channel.LEVEL3_COMPLETE);

    private final Int2ObjectHashMap<BookTap> taps = new Int2ObjectHashMap<>();
    private final Set<Topic> wanted = new HashSet<>();
    private final Set<Topic> snapshotsDue = new LinkedHashSet<>();
    private final List<FeedMessage> messages = new ArrayList<>();
    private final ExchangeView view;
    private final BooleanSupplier hasCaughtUp;
    private final Executor viewThread;
    private final Consumer<List<FeedMessage>> sink;
    private final NanoClock clock;
    private boolean isLive;
    private long nextSnapshotNs;

    private record Topic(int instrumentId, Channel channel) {}

    /**
     * Creates a feed. The caller must register it as the listener of the view's books before the view is loaded.
     *
     * @param hasCaughtUp whether the view has reached the present since it was loaded.
     * @param viewThread runs tasks on the read model's thread, in order.
     * @param sink receives the messages on the read model's thread, and must not block.
     */
    public JournalFeed(
            final ExchangeView view,
            final BooleanSupplier hasCaughtUp,
            final Executor viewThread,
            final Consumer<List<FeedMessage>> sink,
            final NanoClock clock) {
        this.view = view;
        this.hasCaughtUp = hasCaughtUp;
        this.viewThread = viewThread;
        this.sink = sink;
        this.clock = clock;
        this.nextSnapshotNs = clock.nanoTime();
    }

    @Override
    public void start(final int instrumentId, final Channel channel) {
        final Topic topic = new Topic(instrumentId, channel);
        viewThread.execute(() -> {
            wanted.add(topic);
            snapshotsDue.add(topic);
        });
    }

    @Override
    public void stop(final int instrumentId, final Channel channel) {
        final Topic topic = new Topic(instrumentId, channel);
        viewThread.execute(() -> {
            wanted.remove(topic);
            snapshotsDue.remove(topic);
            if (taps.containsKey(instrumentId)) {
                taps.get(instrumentId).stop(channel);
            }
        });
    }

    /** Goes live once the view has caught up, and sends the snapshots that are due. Call it between frames. */
    @Override
    public int doWork() {
        if (isLive && snapshotsDue.isEmpty() || !view.isBetweenCommands() || !hasCaughtUp.getAsBoolean()) {
            return 0;
        }
        if (!isLive) {
            isLive = true;
            taps.values().forEach(BookTap::goLive);
        } else if (clock.nanoTime() - nextSnapshotNs >= 0) {
            sendNextSnapshot();
        }
        final int work = messages.size();
        onFrameEnd();
        return work;
    }

    @Override
    public String roleName() {
        return "journal-feed";
    }

    /** Hands on the messages of the frame that the view has just applied. */
    public void onFrameEnd() {
        if (!messages.isEmpty()) {
            messages.add(0, new FeedMessage.Progress(view.sequence()));
            sink.accept(List.copyOf(messages));
            messages.clear();
        }
    }

    @Override
    public void onCleared() {
        isLive = false;
        taps.clear();
        messages.clear();
        snapshotsDue.addAll(wanted);
    }

    @Override
    public void onCreated(final Book book) {
        final BookTap tap = new BookTap(book, messages::add);
        taps.put((int) book.instrumentId(), tap);
        if (isLive) {
            tap.goLive();
        }
        requestSnapshots(book);
    }

    @Override
    public void onTrade(final Book book, final TradeDecoder trade) {
        tap(book).onTrade(trade);
    }

    @Override
    public void onOrder(
            final Book book, final OrderAction action, final Side side, final RestingOrder order, final long before) {
        tap(book).onOrder(action, side, order, before);
    }

    @Override
    public boolean onBookChange(final Book book) {
        tap(book).flush();
        return true;
    }

    private void requestSnapshots(final Book book) {
        LEVEL3_CHANNELS.stream()
                .map(channel -> new Topic((int) book.instrumentId(), channel))
                .filter(wanted::contains)
                .forEach(snapshotsDue::add);
    }

    private void sendNextSnapshot() {
        final Topic topic = snapshotsDue.iterator().next();
        snapshotsDue.remove(topic);
        final BookTap tap = taps.get(topic.instrumentId());
        if (tap != null) {
            tap.start(topic.channel());
            final int copied = topic.channel() == Channel.LEVEL3
                    ? Math.min(tap.orderCount(), 2 * FeedLayout.MAX_ORDERS)
                    : tap.orderCount();
            nextSnapshotNs = clock.nanoTime() + copied * PAUSE_NS_PER_ORDER;
        }
    }

    private BookTap tap(final Book book) {
        return taps.get((int) book.instrumentId());
    }
}
