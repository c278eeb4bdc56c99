package io.unidatum.exchange.network;

import java.util.Arrays;
import java.util.List;

/** A JSON-RPC method with its parameters, which may be anything that Jackson can write. */
public record RpcCall(String method, List<Object> parameters) {
    public static RpcCall of(final String method, final Object... parameters) {
        return new RpcCall(method, Arrays.asList(parameters));
    }
}
