package io.unidatum.exchange.benchmarks.view;

import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.ShardedMap;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.ref.Reference;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Entry point of the {@code view} benchmark, in its own JVM. It measures the live heap after full collections. */
public final class ViewProgram {
    private static final long MIB = 1 << 20;

    private final long emptyBytes = liveBytes();
    private long lastBytes = emptyBytes;

    private ViewProgram() {}

    public static void main(final String[] arguments) {
        final Settings settings = Settings.ofEnvironment();
        final int accounts = settings.count("ACCOUNTS", 1_000_000, 1);
        final int orders = settings.count("ORDERS", 1 << 22, 1);
        Machine.print();

        final ExchangeView view = new ExchangeView(settings.number("CACHE_MIB", 256, 0) * MIB);
        final GeneratedState state = new GeneratedState(view, accounts, settings.count("LEVELS", 1_000, 1));
        // Include the second index of API keys that a gateway keeps for its event loops.
        final ShardedMap<ApiKeyView> directory = new ShardedMap<>();
        final ViewProgram heap = new ViewProgram();
        heap.measureEach("view.idle_account", accounts, state::addAccount);
        heap.measureEach("view.api_key", accounts, index -> directory.put(index + 1L, state.addKey(index)));
        heap.measureEach("view.position", accounts, state::addPosition);
        heap.measureEach("view.open_order", orders, state::addOrder);
        Figures.print("view.full", (heap.lastBytes - heap.emptyBytes) / MIB, "MiB");

        final long startNs = System.nanoTime();
        state.cancel(orders);
        Figures.print("view.cancel_all", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs), "ms");
        Figures.print("view.after_cancel_all", (liveBytes() - heap.emptyBytes) / MIB, "MiB");
        Reference.reachabilityFence(view);
        Reference.reachabilityFence(directory);
    }

    private void measureEach(final String name, final int count, final IntConsumer addition) {
        IntStream.range(0, count).forEach(addition);
        final long bytes = liveBytes();
        Figures.print(name, (bytes - lastBytes) / count, "bytes");
        lastBytes = bytes;
    }

    private static long liveBytes() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }
}
