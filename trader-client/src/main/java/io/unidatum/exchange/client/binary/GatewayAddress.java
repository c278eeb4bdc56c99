package io.unidatum.exchange.client.binary;

/**
 * The address of a gateway's binary port.
 *
 * @param host name or address.
 * @param port of the binary protocol.
 */
public record GatewayAddress(String host, int port) {
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
