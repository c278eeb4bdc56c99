package io.unidatum.exchange.vault;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.PaymentRequest;
import io.unidatum.exchange.network.ethereum.PaymentOutcome;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.testing.Rebinding;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemEpochClock;

/** An HTTP vault whose open withdrawals come from the test instead of a journal. */
public final class TestVault implements AutoCloseable {
    public static final String SECRET = "the vault's secret";

    /** For {@link #dieAt}: the vault dies before it has signed. */
    public static final int UNSIGNED = -1;

    private final Map<Long, OpenWithdrawal> open;
    private final MasterSeed seed;
    private final NetworkSettings network;
    private final List<String> standbyEndpoints;
    private final StatusServer server;
    private SignedFile file;
    private Vault vault;
    private Standbys standbys;
    private volatile VaultEndpoint endpoint;
    private volatile boolean isDown;
    private volatile String fatalAction = "";
    private volatile int copiesBeforeDeath;

    public TestVault(final MasterSeed seed, final NetworkSettings network, final Path signed) throws IOException {
        this(seed, network, new ConcurrentHashMap<>(), signed, 0, List.of());
    }

    private TestVault(
            final MasterSeed seed,
            final NetworkSettings network,
            final Map<Long, OpenWithdrawal> open,
            final Path signed,
            final int port,
            final List<String> standbyEndpoints)
            throws IOException {
        this.seed = seed;
        this.network = network;
        this.open = open;
        this.standbyEndpoints = standbyEndpoints;
        replace(signed, 1_000);
        server = Rebinding.whenPortIsFree(() -> StatusServer.launch("127.0.0.1", port, "vault", this::health));
        server.handle(VaultEndpoint.PATH, this::handle)
                .command(StandbyVault.PATH, SECRET, request -> endpoint.refuseCopy(request));
    }

    /** Starts a further vault with the same seed and journal. It sends its standbys no heartbeats. */
    public TestVault another(final Path signed, final int port, final List<String> itsStandbys) throws IOException {
        return new TestVault(seed, network, open, signed, port, itsStandbys);
    }

    /** Starts a new vault with the same seed, journal and address. A file that does not exist begins at that time. */
    public void replace(final Path signed, final long nowMs) throws IOException {
        CloseHelper.closeAll(standbys, file);
        file = SignedFile.open(signed, nowMs);
        vault = new Vault(seed, List.of(network), open, file, PaymentOutcome::of, SystemEpochClock.INSTANCE);
        final AssetTotals totals = new AssetTotals(SystemEpochClock.INSTANCE);
        totals.begin(0);
        final StatementSigner statements =
                new StatementSigner(seed, List.of(network), totals, SystemEpochClock.INSTANCE);
        standbys = new Standbys(file, vault, standbyEndpoints, SECRET);
        endpoint = new VaultEndpoint(vault, statements, SECRET, sequence -> true, standbys);
    }

    public NetworkSettings network() {
        return network;
    }

    /** Sets whether the vault drops every request. */
    public void down(final boolean down) {
        isDown = down;
    }

    public boolean isDown() {
        return isDown;
    }

    /**
     * Goes down during the next request for {@code pay}, {@code raise} or {@code release}, without a response.
     *
     * @param copies the number of standbys that get the result first, or {@link #UNSIGNED}.
     */
    public void dieAt(final String action, final int copies) {
        copiesBeforeDeath = copies;
        fatalAction = action;
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + server.port());
    }

    /** Simulates the journal event of a new withdrawal. */
    public void request(
            final Payment.Withdrawal withdrawal, final String asset, final long scale, final String address) {
        open.put(withdrawal.id(), new OpenWithdrawal(withdrawal, asset, scale, address));
    }

    /** Simulates the journal event that ends a withdrawal. */
    public void end(final long id) {
        open.remove(id);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(server, standbys, file);
    }

    private VaultHealth health() {
        try {
            standbys.update();
        } catch (final IOException ex) {
            return new VaultHealth(standbys.diagnosis(), 0, 0, "", false);
        }
        return new VaultHealth(
                Diagnosis.UP,
                0,
                vault.size(),
                file.identity().text(),
                Files.exists(file.files().promoted()));
    }

    private void handle(final HttpExchange exchange) throws IOException {
        final String action = exchange.getRequestURI().getPath().substring(VaultEndpoint.PATH.length());
        if (isDown) {
            return;
        }
        if (action.equals(fatalAction)) {
            die(action, new ObjectMapper().readValue(exchange.getRequestBody(), PaymentRequest.class));
        } else {
            endpoint.handle(exchange);
        }
    }

    private void die(final String action, final PaymentRequest request) throws IOException {
        try {
            if (copiesBeforeDeath != UNSIGNED) {
                switch (action) {
                    case "pay" -> vault.pay(request);
                    case "raise" -> vault.raise(request);
                    default -> vault.release(request.number);
                }
            }
        } catch (final SigningRefusal ex) {
            throw new IOException(ex);
        }
        for (int i = 0; i < copiesBeforeDeath; i++) {
            new SignedFileReplicator(file, vault, standbyEndpoints.get(i), SECRET).update();
        }
        isDown = true;
    }
}
