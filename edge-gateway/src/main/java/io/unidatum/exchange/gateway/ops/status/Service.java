package io.unidatum.exchange.gateway.ops.status;

import io.unidatum.exchange.gateway.ops.health.GatewayHealth;
import io.unidatum.exchange.gateway.ops.health.HealthMonitor;
import io.unidatum.exchange.gateway.ops.health.HealthReport;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** A customer-facing service, independent of the processes that provide it. */
enum Service {
    TRADING,
    MARKET_DATA,
    FUNDS,
    LOG_IN;

    /** Returns the services offered. Market data requires a publisher, and login an accounts service. */
    static Set<Service> offered(final HealthMonitor monitor) {
        final Set<Service> offered = EnumSet.of(TRADING, FUNDS);
        if (monitor.hasPublishers()) {
            offered.add(MARKET_DATA);
        }
        if (monitor.hasAccountsService()) {
            offered.add(LOG_IN);
        }
        return offered;
    }

    /** Returns the services that are up, as seen by this gateway. */
    static Set<Service> working(final HealthMonitor monitor) {
        final HealthReport report = monitor.report();
        final GatewayHealth.Components components = report.health().components();
        final boolean isCoreUp = noneDown(components.cluster().condition(), components.postgres());
        final Set<Service> working = EnumSet.noneOf(Service.class);
        if (report.serving() && report.acceptingOrders()) {
            working.add(TRADING);
        }
        if (noneDown(components.marketData().condition())) {
            working.add(MARKET_DATA);
        }
        if (isCoreUp
                && noneDown(components.ledger().condition(), components.decoin().condition())) {
            working.add(FUNDS);
        }
        if (monitor.isAccountsServiceUp() && isCoreUp) {
            working.add(LOG_IN);
        }
        return working;
    }

    private static boolean noneDown(final GatewayHealth.Condition... conditions) {
        return Stream.of(conditions).noneMatch(condition -> condition.status() == HealthStatus.DOWN);
    }

    /** Returns the name used in the API and as the database column. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
