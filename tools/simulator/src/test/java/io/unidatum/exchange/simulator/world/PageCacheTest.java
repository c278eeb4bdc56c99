package io.unidatum.exchange.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that simulated power cuts really lose unflushed data. Otherwise the simulations would pass vacuously. */
class PageCacheTest {
    private static final int SECTOR = 512;

    @Test
    void shouldKeepFlushedSectorsAndLoseAnyOfTheOthers(@TempDir final Path folder) throws IOException {
        final Path path = folder.resolve("file");
        final SplittableRandom random = new SplittableRandom(1);
        final PageCache cache = new PageCache();
        cache.track(folder);
        final Set<String> outcomes = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            final CachedFile file = cache.find(Files.writeString(path, "-".repeat(3 * SECTOR)));
            file.onMapped();
            Files.writeString(path, "a".repeat(SECTOR), StandardOpenOption.WRITE);
            file.endFlush(file.beginFlush());
            Files.writeString(path, "a".repeat(SECTOR) + "b".repeat(2 * SECTOR), StandardOpenOption.WRITE);

            cache.losePower(random);

            outcomes.add(Files.readString(path).replaceAll("(.)\\1{511}", "$1"));
        }
        assertThat(outcomes).containsExactlyInAnyOrder("a--", "ab-", "a-b", "abb");
    }
}
