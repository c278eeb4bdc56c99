package io.unidatum.exchange.client.binary;

/**
 * The address of a gateway's binary port.
 *
 * @param host an address, or a name whose addresses are tried in turn.
 * @param port of the binary protocol.
 */
public record GatewayAddress(String host, int port) {
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
