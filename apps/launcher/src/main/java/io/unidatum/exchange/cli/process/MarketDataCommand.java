package io.unidatum.exchange.cli.process;

import io.unidatum.exchange.cli.memory.HeapModels;
import io.unidatum.exchange.cli.serving.Serving;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.cli.settings.RedisSettings;
import io.unidatum.exchange.marketdata.MarketDataContext;
import io.unidatum.exchange.marketdata.MarketDataPublisher;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange market-data}: the market data publisher. */
@Command(
        name = "market-data",
        description = "Runs a market data publisher, which sends order books, trades and tickers to Redis and "
                + "the gateways.")
public final class MarketDataCommand extends InstanceCommand implements ProcessCommand {
    @Mixin
    private final ComponentSettings<MarketDataContext> marketData = new ComponentSettings<>(new MarketDataContext());

    @Mixin
    private RedisSettings redis;

    @Override
    public Integer call() {
        return Serving.until(instance.name("market-data"), data, serving -> {
            serving.requireUpgradeWindow(cluster.members());
            serving.checkHeap(HeapModels.marketData(), cluster.members());
            return MarketDataPublisher.launch(context(serving));
        });
    }

    private MarketDataContext context(final Serving serving) {
        final MarketDataContext ctx = marketData.get();
        network.fill(ctx, cluster, data, instance.name("market-data"));
        ctx.redis = redis.addressOrNull(data);
        ctx.failureHandler = serving::failed;
        return ctx;
    }
}
