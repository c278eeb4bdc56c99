package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.Executions;
import io.unidatum.exchange.gateway.core.alias.ClientIdAliases;
import io.unidatum.exchange.gateway.core.connection.LogicalConnections;
import io.vertx.core.Context;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;

/** Dependencies of FIX order entry. */
public record OrderParts(
        Core core,
        ClientIdAliases aliases,
        Executions executions,
        LogicalConnections connections,
        Supplier<Context> connectionsLoop,
        NanoClock clock) {}
