package io.unidatum.exchange.gateway.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.network.address.Destination;
import io.unidatum.exchange.protocol.Decimal8;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The networks on which assets come and go. Immutable.
 *
 * @param entries as the ledger adapter lists them, one for each asset on each network; to be read only.
 */
public record AssetNetworks(JsonNode entries) {
    /** What is assumed until a ledger adapter has answered. */
    public static final AssetNetworks UNHEARD = new AssetNetworks(
            Json.array().add(Json.object().put("network", "decoin").put("asset", "DEC")));

    /**
     * An asset on a network.
     *
     * @param chain such as {@code eip155:1}; null for DeCoin, and from older adapters.
     * @param isPaid whether the exchange itself pays withdrawals there.
     */
    public record Network(String name, String chain, int decimals, boolean isPaid) {
        /** The one form of an address; empty if it is none on this network, which must have a chain. */
        public Optional<String> canonical(final String address) {
            try {
                return Destination.canonical(chain, address);
            } catch (final IllegalArgumentException ex) {
                // A chain that only a newer adapter knows.
                return Optional.empty();
            }
        }
    }

    /** Where a withdrawal goes, as clients see it; the network is null if that cannot be told. */
    public record Target(String address, String network) {
        /** A transaction's id as its network writes it: the journal has the bare digits. Null for none. */
        public String transaction(final String digits) {
            if (digits == null || digits.isEmpty()) {
                return null;
            }
            return network != null && address.startsWith("0x") ? "0x" + digits : digits;
        }
    }

    /** Fails with 503 unless this is what a ledger adapter has said. */
    public void requireHeard() {
        if (this == UNHEARD) {
            throw ApiError.unavailable(
                    "LEDGER_UNAVAILABLE", "the ledger adapter has not told this gateway its networks: try again later");
        }
    }

    /** An asset's networks as clients see them. */
    public ArrayNode toJson(final String asset) {
        final ArrayNode list = Json.array();
        entries(asset).forEach(entry -> list.add(entry.<ObjectNode>deepCopy().<ObjectNode>without("asset")));
        return list;
    }

    /** Whether an asset can be deposited on a network; null for any. */
    public boolean takesDeposits(final String asset, final String network) {
        return entries(asset)
                .filter(entry ->
                        network == null || network.equals(entry.path("network").asText()))
                .anyMatch(entry -> entry.path("deposits").asBoolean(true));
    }

    /** The networks to which an asset is withdrawn. DEC leaves on DeCoin alone. */
    public List<Network> of(final String asset) {
        return entries(asset)
                .filter(entry -> !asset.equals("DEC") || !entry.hasNonNull("chain"))
                .map(entry -> new Network(
                        entry.path("network").asText(),
                        entry.path("chain").textValue(),
                        entry.path("decimals").asInt(Decimal8.DECIMALS),
                        entry.path("withdrawals").asBoolean()))
                .toList();
    }

    /** The contracts of all tokens on a network. */
    public List<String> contracts(final Network network) {
        return StreamSupport.stream(entries.spliterator(), false)
                .filter(entry -> network.name().equals(entry.path("network").asText()) && entry.hasNonNull("contract"))
                .map(entry -> entry.path("contract").asText())
                .toList();
    }

    /**
     * Reads a withdrawal's address as the journal has it. A chosen network that is not in this list goes by its chain,
     * so that the choice is never hidden.
     */
    public Target target(final String asset, final String stored) {
        final Destination to = Destination.parse(stored);
        final List<Network> fitting = of(asset).stream()
                .filter(network -> to.chain() == null
                        ? network.chain() == null
                                || network.canonical(to.address()).isPresent()
                        : to.chain().equals(network.chain()))
                .toList();
        return new Target(to.address(), fitting.size() == 1 ? fitting.get(0).name() : to.chain());
    }

    private Stream<JsonNode> entries(final String asset) {
        return StreamSupport.stream(entries.spliterator(), false)
                .filter(entry -> asset.equals(entry.path("asset").asText()));
    }
}
