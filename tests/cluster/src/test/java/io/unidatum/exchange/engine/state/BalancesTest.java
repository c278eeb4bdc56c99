package io.unidatum.exchange.engine.state;

import static io.unidatum.exchange.testing.property.Generators.integers;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.property.Property;
import java.util.HashMap;
import java.util.Map;
import org.agrona.collections.MutableLong;
import org.junit.jupiter.api.Test;

/** Compares an account's balances with a reference built from two maps. */
class BalancesTest {
    private static final int ASSETS = 64;

    @Test
    void shouldMatchPlainMaps() {
        Property.tries(300).check(integers(0, 100_000).list(0, 200), steps -> {
            final AssetRegistry registry = new AssetRegistry();
            for (int id = 1; id <= ASSETS; id++) {
                registry.create(id, id);
            }
            final Account account = new Account(1000, 0, new MutableLong());
            final Map<Integer, Long> available = new HashMap<>();
            final Map<Integer, Long> held = new HashMap<>();
            for (final int step : steps) {
                final Asset asset = registry.get(1 + step % ASSETS);
                switch (step % 3) {
                    case 0 -> {
                        account.addAvailable(asset, step);
                        available.merge(asset.id, (long) step, Long::sum);
                    }
                    case 1 -> {
                        account.hold(asset, step);
                        available.merge(asset.id, (long) -step, Long::sum);
                        held.merge(asset.id, (long) step, Long::sum);
                    }
                    default -> {
                        final long taken = account.held(asset);
                        account.takeHeld(asset, taken);
                        held.merge(asset.id, -taken, Long::sum);
                    }
                }
            }
            for (final Asset asset : registry.sorted()) {
                assertThat(account.available(asset)).isEqualTo(available.getOrDefault(asset.id, 0L));
                assertThat(account.held(asset)).isEqualTo(held.getOrDefault(asset.id, 0L));
            }
        });
    }

    @Test
    void shouldKeepTheOtherBalancesWhileItDropsEmptiedOnes() {
        final AssetRegistry registry = new AssetRegistry();
        final MutableLong total = new MutableLong();
        final Account account = new Account(1000, 0, total);
        for (int id = 1; id <= ASSETS; id++) {
            registry.create(id, id);
            account.addAvailable(registry.get(id), id);
        }
        for (int id = 1; id <= ASSETS; id++) {
            assertThat(account.available(registry.get(id))).isEqualTo(id);
            account.addAvailable(registry.get(id), -id);
            assertThat(total.get()).isEqualTo(ASSETS - id);
        }
    }
}
