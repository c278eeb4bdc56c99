package io.unidatum.exchange.audit.proof;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.unidatum.exchange.custody.session.AssetScales;
import io.unidatum.exchange.custody.vault.VaultClient;
import io.unidatum.exchange.decoin.node.DecoinAddress;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.ethereum.EthereumBalances;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.network.proof.SigningRequest;
import io.unidatum.exchange.network.proof.SigningRequest.Holder;
import io.unidatum.exchange.network.proof.SigningRequest.Signatures;
import io.unidatum.exchange.network.proof.Statement;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds and signs statements during one term of the adapter. Calls block. Not thread safe. */
final class Publisher {
    private static final Logger LOGGER = LoggerFactory.getLogger(Publisher.class);
    private static final HexFormat HEX = HexFormat.of();
    private static final String LAST = "SELECT number, statement FROM proof_statements ORDER BY number DESC LIMIT 1";
    private static final String INSERT = "INSERT INTO proof_statements VALUES (?, ?, ?, ?, ?)";

    private static final int SLICE_ROWS = 20_000;

    /** A build older than this is abandoned, because the vault signs only statements from the last five minutes. */
    private static final Duration MAX_BUILD_AGE = Duration.ofMinutes(2);

    private final ProofContext context;
    /** Reads are not fenced by the adapter's term, so that a long read does not delay another adapter's promotion. */
    private final Database reading;

    private final Database writing;
    private final VaultClient vault;
    private final TransferSigner decoin;
    private final Map<URI, EthereumBalances> nodes = new HashMap<>();
    private Liabilities liabilities = Liabilities.NONE;
    private LiabilitiesBuilder builder;

    Publisher(final ProofContext context, final DataSource source, final Term term) throws IOException {
        this.context = context;
        reading = new Database(source);
        writing = new Database(source, term);
        vault = context.custody.vaultUrl == null ? null : context.custody.vault();
        decoin = context.decoinSeedFile == null ? null : new TransferSigner(MasterSeed.load(context.decoinSeedFile));
    }

    /** Builds, signs and commits the next statement. */
    Edition publish() throws SQLException, NodeException {
        final Instant time = updateLiabilities();
        final List<String> unreachable = new ArrayList<>();
        final List<PaymentInFlight> payments = new ArrayList<>();
        for (final NetworkSettings network : context.custody.networks) {
            payments.addAll(PaymentInFlight.on(network.name(), reading));
        }
        final List<Reserve> reserves = onNetworks(unreachable);
        final List<Holder> holders = signers(reserves);
        final Statement statement = statement(time);
        final Signatures signed = sign(statement, holders);
        final String text = statement.text(signed.key());

        final List<Map<String, Object>> shown = new ArrayList<>();
        for (final Reserve reserve : reserves) {
            final int signer = holders.indexOf(reserve.holder());
            shown.add(json(reserve, signer < 0 ? null : signed.holders().get(signer)));
        }
        payments.forEach(payment -> shown.add(json(payment)));
        if (decoin != null) {
            final List<Reserve> wallets = Reserve.onDecoin(reading);
            final Set<Holder> signers = Set.copyOf(signers(wallets));
            wallets.forEach(wallet ->
                    shown.add(signers.contains(wallet.holder()) ? signedOnDecoin(wallet, text) : json(wallet, null)));
        }
        writing.change(connection -> Sql.change(
                connection, INSERT, statement.number(), time, statement.sequence(), text, signed.signature()));
        return new Edition(statement.number(), text, signed.signature(), liabilities, shown, unreachable);
    }

    /** Returns the first addresses of each network, which are its largest wherever it has many. */
    private static List<Holder> signers(final List<Reserve> reserves) {
        final Map<String, Integer> counts = new HashMap<>();
        final List<Holder> signers = new ArrayList<>();
        for (final Holder holder :
                reserves.stream().map(Reserve::holder).distinct().toList()) {
            if (counts.merge(holder.network(), 1, Integer::sum) <= Reserve.MAX_SIGNED) {
                signers.add(holder);
            }
        }
        return signers;
    }

    /** Rebuilds the trees if the ledger has advanced, or resumes a build that failed. Returns their time. */
    private Instant updateLiabilities() throws SQLException {
        if (builder == null || builder.time().plus(MAX_BUILD_AGE).isBefore(Instant.now())) {
            builder = new LiabilitiesBuilder(reading, SLICE_ROWS);
        }
        if (builder.sequence() != liabilities.sequence()) {
            // Release the previous trees first. If they were never published, three sets of trees would otherwise be in
            // memory at once.
            liabilities = Liabilities.NONE;
            liabilities = builder.build();
        }
        final Instant time = builder.time();
        builder = null;
        return time;
    }

    private Statement statement(final Instant time) throws SQLException {
        final Map.Entry<Long, String> last = reading.transact(connection ->
                Sql.find(connection, LAST, row -> Map.entry(row.getLong(1), Statement.hash(row.getString(2)))));
        return new Statement(
                last == null ? 1 : last.getKey() + 1,
                time.getEpochSecond(),
                liabilities.sequence(),
                last == null ? Statement.NO_PREVIOUS : last.getValue(),
                liabilities.roots());
    }

    /**
     * Reads the reserves, skipping unreachable networks so that customers can still verify their balances. An asset
     * with a wrong scale is left out, since it could claim a million times what is there.
     */
    private List<Reserve> onNetworks(final List<String> unreachable) throws SQLException {
        final List<Reserve> reserves = new ArrayList<>();
        for (final NetworkSettings network : context.custody.networks) {
            final AssetScales scales = reading.transact(connection -> AssetScales.read(connection, network.assets()));
            try {
                final List<Reserve> held =
                        network.isBitcoin() ? Reserve.onBitcoin(network, reading) : onEthereum(network);
                held.stream()
                        .filter(reserve -> scales.agree(network.asset(reserve.asset())))
                        .forEach(reserves::add);
            } catch (final NodeException ex) {
                LOGGER.debug("event=reserves_not_read network={} reason=\"{}\"", network.name(), ex.getMessage());
                unreachable.add(network.name());
            }
        }
        return reserves;
    }

    private List<Reserve> onEthereum(final NetworkSettings network) throws SQLException, NodeException {
        NodeException failure = null;
        for (final URI url : network.nodes()) {
            try {
                return EvmReserves.read(network, nodes.computeIfAbsent(url, EthereumBalances::new), reading);
            } catch (final NodeException ex) {
                failure = ex;
            }
        }
        throw failure;
    }

    private Signatures sign(final Statement statement, final List<Holder> holders) throws NodeException {
        if (vault != null) {
            return vault.call("statement", new SigningRequest(statement, holders), Signatures.class)
                    .get(0);
        }
        final String key = context.adapterKey.publicKeyHex();
        final byte[] signature = context.adapterKey.sign(statement.text(key).getBytes(US_ASCII));
        return new Signatures(key, HEX.formatHex(signature), Collections.nCopies(holders.size(), null));
    }

    /**
     * Signs the reserves message with a DeCoin wallet's key. The message is not JSON, so the signature cannot be reused
     * for a transfer. Wallets of a retired seed are listed without a signature.
     */
    private Map<String, Object> signedOnDecoin(final Reserve reserve, final String statement) {
        final byte[] key = decoin.publicKey(reserve.decoinKey());
        if (!DecoinAddress.of(key).equals(reserve.holder().address())) {
            return json(reserve, null);
        }
        final byte[] message = Statement.reservesMessage(statement).getBytes(US_ASCII);
        final Map<String, Object> json = json(reserve, HEX.formatHex(decoin.sign(reserve.decoinKey(), message)));
        json.put("public_key", HEX.formatHex(key));
        return json;
    }

    private static Map<String, Object> json(final PaymentInFlight payment) {
        final Holder nobody = new Holder(payment.network(), "", false, 0);
        final Map<String, Object> json =
                json(new Reserve(nobody, payment.asset(), payment.amount(), payment.height(), 1, null), null);
        json.put("transaction_id", payment.transactionId());
        return json;
    }

    private static Map<String, Object> json(final Reserve reserve, final String signature) {
        final Map<String, Object> json = new LinkedHashMap<>();
        json.put("asset", reserve.asset());
        json.put("network", reserve.holder().network());
        json.put("address", reserve.holder().address());
        json.put("amount", reserve.amount().stripTrailingZeros().toPlainString());
        json.put("height", reserve.height());
        json.put("signature", signature);
        if (reserve.addresses() > 1) {
            json.put("addresses", reserve.addresses());
        }
        return json;
    }
}
