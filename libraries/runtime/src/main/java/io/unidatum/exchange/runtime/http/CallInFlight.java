package io.unidatum.exchange.runtime.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import okhttp3.Call;
import okhttp3.Callback;
import okhttp3.Dns;
import okhttp3.EventListener;
import okhttp3.Interceptor;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/**
 * The state of one call, and the interceptors that send it at most once. Only {@link #giveUp} may be called by another
 * thread than the call's own.
 */
final class CallInFlight extends EventListener {
    /** What a response may take for headers and a TLS handshake. Framing may add as much again as the body has. */
    private static final long OVERHEAD_BYTES = 128 * 1024;

    private final HttpCall request;
    private final BoundedHttpClient.Context context;
    private final long maxBytes;

    /** Set by whoever comes first: the call's thread before it writes, or another that reports the call as unsent. */
    private final AtomicBoolean isDecided = new AtomicBoolean();

    private final Map<String, String> headers = new HashMap<>();
    private boolean isNewConnection;
    private long bodyBytes;
    private long wireBytes;

    /** OkHttp shares a connection only between calls with equal resolvers, so a call never uses a former address. */
    private record FixedDns(InetAddress address) implements Dns {
        @Override
        public List<InetAddress> lookup(final String host) {
            return List.of(address);
        }
    }

    /** The server has closed a pooled connection, and nothing has been written to it. */
    private static final class StaleConnectionException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    CallInFlight(final HttpCall request, final BoundedHttpClient.Context context, final long maxBytes) {
        this.request = request;
        this.context = context;
        this.maxBytes = maxBytes;
    }

    static CallInFlight of(final Call call) {
        return call.request().tag(CallInFlight.class);
    }

    /** The failure does not quote the URL or a header, since either may hold a secret. */
    Request request() throws ConnectException {
        try {
            final Request.Builder builder = new Request.Builder()
                    .url(request.url())
                    .tag(CallInFlight.class, this)
                    .header("Accept-Encoding", "identity");
            request.headers.forEach(builder::header);
            return builder.method(request.method, request.body == null ? null : RequestBody.create(request.body))
                    .build();
        } catch (final IllegalArgumentException ex) {
            throw new ConnectException("invalid URL or header");
        }
    }

    /** Resolves the host, and finds a connection. Each repetition has removed one connection from the pool. */
    Response connect(final Interceptor.Chain chain) throws IOException {
        LimitedSockets.LIMIT.set(this::onWireBytes);
        final InetAddress address = request.address != null
                ? request.address
                : context.resolver.resolve(chain.request().url().host());
        final long connectMs =
                (request.connectTimeout != null ? request.connectTimeout : context.connectTimeout).toMillis();
        final Interceptor.Chain direct = chain.withDns(new FixedDns(address))
                .withConnectTimeout((int) Math.max(1, connectMs), TimeUnit.MILLISECONDS);
        while (true) {
            try {
                return direct.proceed(chain.request());
            } catch (final StaleConnectionException ex) {
                continue;
            }
        }
    }

    @Override
    public void connectStart(final Call call, final InetSocketAddress server, final Proxy proxy) {
        isNewConnection = true;
    }

    /** Sends the request on the connection that OkHttp has chosen. */
    Response send(final Interceptor.Chain chain) throws IOException {
        final Socket socket = chain.connection().socket();
        // OkHttp bypasses the resolver if the URL's host is an IP address.
        if (request.address != null && !request.address.equals(socket.getInetAddress())) {
            throw new IOException("the connection does not lead to " + request.address.getHostAddress());
        }
        if (!isNewConnection && isStale(socket)) {
            throw new StaleConnectionException();
        }
        if (!isDecided.compareAndSet(false, true)) {
            throw new IOException("the call has ended");
        }
        final Response response = chain.proceed(chain.request());
        response.headers().names().forEach(name -> headers.put(name.toLowerCase(Locale.ROOT), response.header(name)));
        // Whatever its settings, OkHttp would repeat the request after a 503 with "Retry-After: 0".
        return response.newBuilder().removeHeader("Retry-After").build();
    }

    /** Completes the outcome only after it has released the connection, so that the next call can use that. */
    <T> Callback callback(final BoundedHttpClient.Reader<T> reader, final CompletableFuture<T> outcome) {
        return new Callback() {
            @Override
            public void onResponse(final Call call, final Response response) {
                try {
                    outcome.complete(read(response, reader));
                } catch (final IOException | RuntimeException ex) {
                    outcome.completeExceptionally(ex);
                }
            }

            @Override
            public void onFailure(final Call call, final IOException failure) {
                outcome.completeExceptionally(failure);
            }
        };
    }

    /** Ensures that an unsent request stays unsent, and returns the failure to report. Call this once. */
    Throwable giveUp(final Throwable failure) {
        if (!isDecided.compareAndSet(false, true)) {
            return failure;
        }
        // OkHttp hides "Connection refused" in the cause.
        final Throwable cause = failure.getCause() instanceof ConnectException refused ? refused : failure;
        return new ConnectException(cause.getMessage()).initCause(cause);
    }

    private <T> T read(final Response response, final BoundedHttpClient.Reader<T> reader) throws IOException {
        try (response) {
            final InputStream body = new LimitedStream(response.body().byteStream(), this::onBodyBytes);
            return reader.read(new HttpReply<>(response.request().url().encodedPath(), response.code(), headers, body));
        }
    }

    private void onBodyBytes(final int count) throws ResponseTooLargeException {
        bodyBytes += count;
        if (bodyBytes > maxBytes) {
            throw new ResponseTooLargeException(maxBytes);
        }
    }

    private void onWireBytes(final int count) throws ResponseTooLargeException {
        wireBytes += count;
        if (bodyBytes > maxBytes || (wireBytes - OVERHEAD_BYTES) / 2 > maxBytes) {
            throw new ResponseTooLargeException(maxBytes);
        }
    }

    /**
     * OkHttp makes this check only after ten idle seconds, and otherwise relies on sending again. Without it, a restart
     * of the server would leave the next payment in doubt. It takes a millisecond.
     */
    private static boolean isStale(final Socket socket) {
        try {
            socket.setSoTimeout(1);
            try {
                socket.getInputStream().read();
                return true;
            } finally {
                socket.setSoTimeout(0);
            }
        } catch (final IOException ex) {
            return !(ex instanceof SocketTimeoutException);
        }
    }
}
