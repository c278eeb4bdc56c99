package io.unidatum.exchange.runtime.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.Dispatcher;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;

/**
 * An HTTP/1.1 client with a deadline and a size limit for the whole response. It sends a request at most once, follows
 * no redirect, uses no proxy, and resolves the host for each call. A call that fails reports one of these, or another
 * {@link IOException}:
 *
 * <ul>
 *   <li>{@link ConnectException}: the server has not seen the request, and never will;
 *   <li>{@link HttpTimeoutException}: the deadline has passed;
 *   <li>{@link ResponseTooLargeException}: the body exceeds the limit;
 *   <li>{@link InterruptedIOException}: the caller was interrupted, and its interrupt status is still set.
 * </ul>
 *
 * <p>Thread safe. Each call in flight takes a daemon thread, so that even a hanging name lookup holds up no caller.
 */
public final class BoundedHttpClient {
    /** The timeout of a {@linkplain #patient patient} client. */
    public static final Duration PATIENT_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration PATIENT_CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_IDLE_CONNECTIONS = 64;

    private final Context context;
    private final Dispatcher dispatcher = new Dispatcher(Executors.newCachedThreadPool(BoundedHttpClient::daemon));

    /** By whether they use TLS. Loading the trusted certificates would slow down every short command. */
    private final Map<Boolean, OkHttpClient> clients = new ConcurrentHashMap<>();

    /** The settings of a client. They must not be changed once it has been constructed. */
    public static final class Context {
        /** It is shorter than the overall timeout, so that an unreachable host leaves time for another. */
        public Duration connectTimeout;

        /** The maximum number of concurrent calls, to all servers together. */
        public int maxConnections = 1_024;

        /** The maximum number of further calls that wait. Waiting counts towards the deadline. */
        public int maxWaiting = 16_384;

        /** How long an idle connection is kept. A server that closes it first may do so during a request. */
        public Duration keepAlive = Duration.ofSeconds(20);

        /** The certificates to trust instead of the JDK's authorities, or null. */
        public List<? extends Certificate> trusted;

        Resolver resolver = InetAddress::getByName;

        private final Duration timeout;
        private final long maxBytes;

        /** Takes a timeout, measured from the call to the last byte of the response, and a maximum body size. */
        public Context(final Duration timeout, final long maxBytes) {
            this.timeout = timeout;
            this.maxBytes = maxBytes;
            connectTimeout = timeout.minus(timeout.dividedBy(4));
        }
    }

    /** Reads a body as it arrives, on the call's thread. Reading it to its end lets the connection be reused. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(HttpReply<InputStream> reply) throws IOException;
    }

    @FunctionalInterface
    interface Resolver {
        InetAddress resolve(String host) throws UnknownHostException;
    }

    public BoundedHttpClient(final Duration timeout, final long maxBytes) {
        this(new Context(timeout, maxBytes));
    }

    public BoundedHttpClient(final Context context) {
        this.context = context;
        dispatcher.setMaxRequests(context.maxConnections);
        dispatcher.setMaxRequestsPerHost(context.maxConnections);
    }

    /**
     * Creates a client for a command that asks once and acts on the outcome. It outlasts a stall of the server, whose
     * host still accepts connections. It gives up sooner on an unreachable host, and at once on a stopped process.
     */
    public static BoundedHttpClient patient(final long maxBytes) {
        final Context context = new Context(PATIENT_TIMEOUT, maxBytes);
        context.connectTimeout = PATIENT_CONNECT_TIMEOUT;
        return new BoundedHttpClient(context);
    }

    /** Reads a PEM file for {@link Context#trusted}. */
    public static List<Certificate> certificates(final Path file) throws IOException, CertificateException {
        try (InputStream pem = Files.newInputStream(file)) {
            return List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(pem));
        }
    }

    /** Whether a call failed because nothing listens at the address or there is no such host, and not by a timeout. */
    public static boolean isRefusal(final Throwable failure) {
        return failure instanceof ConnectException
                && (failure.getCause() instanceof SocketException
                        || failure.getCause() instanceof UnknownHostException);
    }

    /** Waits for a complete response, and decodes it as UTF-8. */
    public HttpReply<String> send(final HttpCall request) throws IOException {
        return await(sendAsync(request));
    }

    /** Waits for a complete response. */
    public HttpReply<byte[]> sendForBytes(final HttpCall request) throws IOException {
        return stream(
                request, context.maxBytes, reply -> reply.withBody(reply.body().readAllBytes()));
    }

    /** Like {@link #send}, but does not block. The future's dependent stages must not block either. */
    public CompletableFuture<HttpReply<String>> sendAsync(final HttpCall request) {
        return call(
                request,
                context.maxBytes,
                reply -> reply.withBody(new String(reply.body().readAllBytes(), StandardCharsets.UTF_8)));
    }

    /** Waits for what a reader makes of the response, whose size limit is {@code maxBytes} instead of the client's. */
    public <T> T stream(final HttpCall request, final long maxBytes, final Reader<T> reader) throws IOException {
        return await(call(request, maxBytes, reader));
    }

    /** Fails the calls in flight and all later ones, and closes the connections. An idle client needs no shutdown. */
    public void shutdown() {
        dispatcher.executorService().shutdown();
        dispatcher.cancelAll();
        clients.values().forEach(client -> client.connectionPool().evictAll());
    }

    private <T> CompletableFuture<T> call(final HttpCall request, final long maxBytes, final Reader<T> reader) {
        final CallInFlight state = new CallInFlight(request, context, maxBytes);
        final CompletableFuture<T> outcome = new CompletableFuture<>();
        final Call call;
        try {
            final Request built = state.request();
            call = clients.computeIfAbsent(built.isHttps(), this::create).newCall(built);
        } catch (final ConnectException ex) {
            return CompletableFuture.failedFuture(ex);
        }
        // OkHttp's own call timeout covers neither the queue nor a name lookup.
        final Duration timeout = request.timeout().orElse(context.timeout);
        final CompletableFuture<T> result = new CompletableFuture<>();
        outcome.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS).whenComplete((value, failure) -> {
            if (failure == null) {
                result.complete(value);
                return;
            }
            final Throwable reported = state.giveUp(failure instanceof TimeoutException ? timedOut(timeout) : failure);
            call.cancel();
            result.completeExceptionally(reported);
        });
        // Propagate the caller's cancellation.
        result.whenComplete((value, failure) -> outcome.cancel(true));
        if (dispatcher.queuedCallsCount() >= context.maxWaiting) {
            outcome.completeExceptionally(
                    new IOException(context.maxWaiting + " requests are waiting for a connection"));
        } else {
            call.enqueue(state.callback(reader, outcome));
        }
        return result;
    }

    private OkHttpClient create(final boolean isTls) {
        final OkHttpClient.Builder builder = new OkHttpClient.Builder()
                .dispatcher(dispatcher)
                .connectionPool(
                        new ConnectionPool(MAX_IDLE_CONNECTIONS, context.keepAlive.toMillis(), TimeUnit.MILLISECONDS))
                .connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
                .protocols(List.of(Protocol.HTTP_1_1))
                .proxy(Proxy.NO_PROXY)
                .socketFactory(new LimitedSockets())
                .followRedirects(false)
                .retryOnConnectionFailure(false)
                .fastFallback(false)
                .readTimeout(Duration.ZERO)
                .writeTimeout(Duration.ZERO)
                .eventListenerFactory(CallInFlight::of)
                .addInterceptor(chain -> CallInFlight.of(chain.call()).connect(chain))
                .addNetworkInterceptor(chain -> CallInFlight.of(chain.call()).send(chain));
        if (isTls) {
            Tls.configure(builder, context.trusted);
        }
        return builder.build();
    }

    private static <T> T await(final CompletableFuture<T> result) throws IOException {
        try {
            return result.get();
        } catch (final ExecutionException ex) {
            if (ex.getCause() instanceof RuntimeException ofReader) {
                throw ofReader;
            }
            throw (IOException) ex.getCause();
        } catch (final InterruptedException ex) {
            result.cancel(true);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private static HttpTimeoutException timedOut(final Duration timeout) {
        return new HttpTimeoutException("timed out: no complete response within " + timeout.toMillis() + " ms");
    }

    private static Thread daemon(final Runnable task) {
        final Thread thread = new Thread(task, "http-call");
        thread.setDaemon(true);
        return thread;
    }
}
