package io.unidatum.exchange.gateway.settings;

import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a running server a new certificate when its files change. Open connections are not affected, and the server
 * keeps its certificate while the files are unusable, for example because only one of them has been replaced so far.
 */
final class CertificateRenewal implements Closeable {
    private static final Logger LOGGER = LoggerFactory.getLogger(CertificateRenewal.class);
    private static final long INTERVAL_MS = 2_000;

    private final Vertx vertx;
    private final TlsFiles files;
    private final ServerSSLOptions options;
    private final Function<ServerSSLOptions, Future<Boolean>> update;
    private volatile List<Buffer> loaded;
    private volatile String problem = "";
    private Future<Boolean> lastCheck = Future.succeededFuture();
    private boolean isClosed;

    CertificateRenewal(
            final Vertx vertx,
            final TlsFiles files,
            final ServerSSLOptions options,
            final Function<ServerSSLOptions, Future<Boolean>> update) {
        this.vertx = vertx;
        this.files = files;
        this.options = options;
        this.update = update;
    }

    /** Checks the files periodically, until the calling verticle is undeployed or Vert.x is closed. */
    void schedule() {
        vertx.setPeriodic(INTERVAL_MS, timer -> checkUnlessBusy());
        ((ContextInternal) vertx.getOrCreateContext()).closeFuture().add(this);
    }

    /**
     * Waits for a running check, whose worker would fail if it found the event loop terminated. No further check may
     * begin, although the timer can fire until the event loop ends.
     */
    @Override
    public synchronized void close(final Completable<Void> completion) {
        isClosed = true;
        lastCheck.onComplete(result -> completion.succeed());
    }

    synchronized void checkUnlessBusy() {
        if (!isClosed && lastCheck.isComplete()) {
            lastCheck = check().onFailure(this::report);
        }
    }

    /** The first check always loads the files, because they may have changed since the server read them. */
    Future<Boolean> check() {
        return vertx.executeBlocking(() -> List.of(read(files.certFile()), read(files.keyFile())), false)
                .compose(contents -> contents.equals(loaded) ? Future.succeededFuture(false) : load(contents));
    }

    private Future<Boolean> load(final List<Buffer> contents) {
        return vertx.executeBlocking(() -> validatedOptions(contents.get(0), contents.get(1)), false)
                .compose(update)
                .andThen(result -> {
                    if (result.succeeded()) {
                        onLoaded(contents);
                    }
                });
    }

    private ServerSSLOptions validatedOptions(final Buffer certificate, final Buffer key) throws Exception {
        final PemKeyCertOptions pem =
                new PemKeyCertOptions().addCertValue(certificate).addKeyValue(key);
        if (!CertifiedKey.load(vertx, pem).matches()) {
            throw new GeneralSecurityException("the key does not belong to the certificate");
        }
        return options.copy().setKeyCertOptions(pem);
    }

    private void onLoaded(final List<Buffer> contents) {
        if (loaded != null) {
            LOGGER.info("event=certificate_loaded file={}", files.certFile());
        }
        loaded = contents;
        problem = "";
    }

    private void report(final Throwable failure) {
        if (!failure.toString().equals(problem)) {
            problem = failure.toString();
            LOGGER.warn("event=certificate_not_loaded file={} reason=\"{}\"", files.certFile(), problem);
        }
    }

    private static Buffer read(final String file) throws IOException {
        return Buffer.buffer(Files.readAllBytes(Path.of(file)));
    }
}
