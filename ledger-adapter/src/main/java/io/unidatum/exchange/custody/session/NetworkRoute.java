package io.unidatum.exchange.custody.session;

import io.unidatum.exchange.network.Confirmations;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.address.Destination;
import io.unidatum.exchange.protocol.Decimal8;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Deposits of an asset on a network of {@code NETWORKS_FILE}. */
public record NetworkRoute(NetworkSettings settings, NetworkAsset listed, NetworkAddresses addresses, boolean isPaying)
        implements DepositRoute {
    @Override
    public String network() {
        return settings.name();
    }

    @Override
    public String asset() {
        return listed.asset();
    }

    @Override
    public Map<String, Object> terms() {
        final Map<String, Object> terms = new LinkedHashMap<>();
        terms.put("minimum", Decimal8.format(listed.minimumAmount()));
        terms.put("confirmations", confirmations(listed.minimumAmount()));
        terms.put("contract", listed.contract());
        terms.put("explorer", settings.explorer());
        terms.put("chain", settings.id());
        terms.put("decimals", listed.places());
        terms.put("deposits", takesDeposits());
        terms.put("withdrawals", isPaying && settings.withdrawals());
        return terms;
    }

    @Override
    public boolean takesDeposits() {
        return settings.deposits();
    }

    @Override
    public boolean pays(final Destination destination) {
        return isPaying && destination.on(settings).isPresent();
    }

    @Override
    public Integer confirmations(final long amount) {
        final int required = settings.confirmations(listed).required(amount);
        return required == Confirmations.FINAL ? null : required;
    }

    @Override
    public String link(final String transaction) {
        return settings.explorer() == null ? null : settings.explorer().replace("{id}", transaction);
    }

    @Override
    public String address(final Connection connection, final int account) throws SQLException {
        return addresses.issueAddress(connection, account);
    }
}
