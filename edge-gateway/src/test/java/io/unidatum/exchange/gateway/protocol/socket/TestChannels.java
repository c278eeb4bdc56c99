package io.unidatum.exchange.gateway.protocol.socket;

import io.netty.channel.Channel;
import io.unidatum.exchange.gateway.settings.ConnectionLimits;
import io.unidatum.exchange.runtime.Metrics;

/** Registers channels as a gateway does, for tests of a single socket. */
public final class TestChannels {
    private static final ClientChannels CHANNELS =
            new ClientChannels(new ConnectionLimits(), account -> account, new Metrics("test"));

    private TestChannels() {}

    public static ClientChannel register(final Channel channel) {
        return CHANNELS.register(channel);
    }
}
