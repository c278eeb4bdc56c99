package io.unidatum.exchange.engine.state;

import static io.unidatum.exchange.testing.property.Generators.integers;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.assets.AssetRegistry;
import io.unidatum.exchange.testing.property.Property;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Compares an account's balances with a reference built from two maps. */
class BalancesTest {
    private static final int ASSETS = 64;

    @Test
    void shouldMatchPlainMaps() {
        Property.tries(300).check(integers(0, 100_000).list(0, 200), steps -> {
            final ExchangeState state = new ExchangeState(1, 0);
            final AssetRegistry registry = state.assets;
            for (int id = 1; id <= ASSETS; id++) {
                registry.create(id, id);
            }
            final int account = state.accounts.create(1000);
            final Map<Integer, Long> available = new HashMap<>();
            final Map<Integer, Long> held = new HashMap<>();
            for (final int step : steps) {
                final Asset asset = registry.get(1 + step % ASSETS);
                switch (step % 3) {
                    case 0 -> {
                        state.accounts.addAvailable(account, asset, step);
                        available.merge(asset.id, (long) step, Long::sum);
                    }
                    case 1 -> {
                        final long amount = Math.min(step, state.accounts.available(account, asset));
                        state.accounts.hold(account, asset, amount);
                        available.merge(asset.id, -amount, Long::sum);
                        held.merge(asset.id, amount, Long::sum);
                    }
                    default -> {
                        final long taken = state.accounts.held(account, asset);
                        state.accounts.takeHeld(account, asset, taken);
                        held.merge(asset.id, -taken, Long::sum);
                    }
                }
            }
            for (final Asset asset : registry.sorted()) {
                assertThat(state.accounts.available(account, asset)).isEqualTo(available.getOrDefault(asset.id, 0L));
                assertThat(state.accounts.held(account, asset)).isEqualTo(held.getOrDefault(asset.id, 0L));
            }
        });
    }

    @Test
    void shouldKeepTheOtherBalancesWhileItDropsEmptiedOnes() {
        final ExchangeState state = new ExchangeState(1, 0);
        final AssetRegistry registry = state.assets;

        final int account = state.accounts.create(1000);
        for (int id = 1; id <= ASSETS; id++) {
            registry.create(id, id);
            state.accounts.addAvailable(account, registry.get(id), id);
        }
        for (int id = 1; id <= ASSETS; id++) {
            assertThat(state.accounts.available(account, registry.get(id))).isEqualTo(id);
            state.accounts.addAvailable(account, registry.get(id), -id);
            assertThat(state.accounts.totalBalanceCount()).isEqualTo(ASSETS - id);
        }
    }
}
