package io.unidatum.exchange.gateway;

import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ConnectionView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.FillView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.gateway.core.account.AccountFeed;
import io.unidatum.exchange.gateway.core.auth.ApiKeyDirectory;
import io.unidatum.exchange.gateway.core.market.JournalFeed;
import io.unidatum.exchange.gateway.core.view.AssetInfo;
import io.unidatum.exchange.gateway.core.view.ConnectionDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** An account feed that also maintains the directories of API keys, instruments and connections. */
final class ViewListener extends AccountFeed {
    private final List<ConnectionView> frameConnections = new ArrayList<>();
    private final InstrumentDirectory instruments;
    private final ApiKeyDirectory apiKeys;
    private final ConnectionDirectory connections;
    private Consumer<ConnectionView> connectionSink = connection -> {};
    private JournalFeed marketData;
    private boolean hasChangedReferenceData;

    ViewListener(
            final InstrumentDirectory instruments,
            final ApiKeyDirectory apiKeys,
            final ConnectionDirectory connections) {
        this.instruments = instruments;
        this.apiKeys = apiKeys;
        this.connections = connections;
    }

    /**
     * Sets the listener for logical connections. Call before the read model's thread starts; the listener runs on that
     * thread and must not block.
     */
    void connectionSink(final Consumer<ConnectionView> consumer) {
        connectionSink = consumer;
    }

    /** Sets the feed whose messages are handed on after each frame. Call before the read model's thread starts. */
    void marketData(final JournalFeed feed) {
        marketData = feed;
    }

    @Override
    public void onLoaded(final ExchangeView loaded) {
        publishReferenceData(loaded);
        loaded.instruments()
                .forEach(instrument -> instruments.traded(instrument.instrumentId(), instrument.lastPrice()));
        apiKeys.replace(loaded.apiKeys());
        loaded.forEachAccount(this::onLoadedAccount);
        connections.replace(loaded);
        super.onLoaded(loaded);
    }

    @Override
    public void onInstrument(final InstrumentView instrument) {
        hasChangedReferenceData = true;
    }

    @Override
    public void onAsset(final AssetView asset) {
        hasChangedReferenceData = true;
    }

    @Override
    public void onApiKey(final ApiKeyView apiKey) {
        apiKeys.put(apiKey);
    }

    @Override
    public void onSubAccount(final AccountView subAccount) {
        apiKeys.putSubAccount(subAccount.account(), subAccount.master().account());
        super.onSubAccount(subAccount);
    }

    @Override
    public void onConnection(final ConnectionView connection) {
        connections.put(connection);
        frameConnections.add(connection);
        super.onConnection(connection);
    }

    @Override
    public void onFill(final OrderView order, final FillView fill) {
        instruments.traded(order.instrumentId(), fill.price());
        super.onFill(order, fill);
    }

    @Override
    public void onCommandEnd(final long lastSequence) {
        publishChangedReferenceData();
        super.onCommandEnd(lastSequence);
    }

    @Override
    public void onFrameEnd(final long lastSequence) {
        publishChangedReferenceData();
        marketData.onFrameEnd();
        super.onFrameEnd(lastSequence);
        // Run after the account listeners, so that a superseded session receives the event before it is closed.
        frameConnections.forEach(connectionSink);
        frameConnections.clear();
    }

    private void onLoadedAccount(final AccountView account) {
        if (account.isSubAccount()) {
            apiKeys.putSubAccount(account.account(), account.master().account());
        }
        frameConnections.addAll(account.connections());
    }

    /** A command may change a market's listing and its status, or all markets, so its events are published together. */
    private void publishChangedReferenceData() {
        if (hasChangedReferenceData) {
            publishReferenceData(view());
        }
    }

    private void publishReferenceData(final ExchangeView view) {
        hasChangedReferenceData = false;
        instruments.replaceAssets(view.assets().stream().map(AssetInfo::of).toList());
        instruments.replace(view.instruments().stream()
                .map(instrument -> InstrumentInfo.of(instrument, view))
                .toList());
    }
}
