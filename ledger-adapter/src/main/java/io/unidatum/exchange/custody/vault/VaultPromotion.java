package io.unidatum.exchange.custody.vault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.RecordIdentity;
import io.unidatum.exchange.network.VaultProtocol;
import io.unidatum.exchange.runtime.ErrorResponseException;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.runtime.settings.UrlList;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.sql.DataSource;

/**
 * Promotes the standby vault at the same site. The old vault need not be stopped: it returns no payment that the
 * standby has not confirmed, and the ledger adapters use none once the promotion is in PostgreSQL. It can be repeated.
 * Calls block.
 */
public final class VaultPromotion {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
    private static final long POLL_MS = 200;
    private static final String NEWEST_TRANSACTION = """
            SELECT '&payment=' || payment || '&transaction=' || transaction_id FROM network_transactions
            WHERE payment >= 0 AND signed_ms > ? ORDER BY signed_ms DESC LIMIT 1""";

    /** The second epoch is that of a promotion whose request to the standby has failed. */
    private static final String PROMOTE = """
            UPDATE vault_record SET epoch = p.next, standbys = ARRAY[p.standby]
            FROM (SELECT ?::bigint AS next, ?::text AS standby) p
            WHERE record_id = ? AND epoch IN (p.next - 1, p.next) AND p.standby = ANY (standbys)""";

    /** The vault's file has every payment of this age. */
    private static final Duration RECENT = Duration.ofDays(6);

    private final JsonClient probes = new JsonClient(PROBE_TIMEOUT);
    private final JsonClient commands = JsonClient.patient();
    private final List<String> endpoints;
    private final String secret;
    private final Database database;
    private final Consumer<String> progress;

    /** Prepares a promotion of the one standby among the vaults. {@code progress} receives lines for the operator. */
    public VaultPromotion(
            final UrlList vaults, final String secret, final DataSource database, final Consumer<String> progress) {
        endpoints = vaults.all().stream()
                .map(url -> url.getHost() + ":" + url.getPort())
                .toList();
        this.secret = secret;
        this.database = new Database(database);
        this.progress = progress;
    }

    /**
     * Promotes the standby, and waits until it can sign.
     *
     * @throws IOException with the reason, if it was not promoted or does not sign within the timeout.
     */
    public void run(final Duration timeout) throws IOException, SQLException, InterruptedException {
        final Map<String, JsonNode> healths = new LinkedHashMap<>();
        endpoints.forEach(endpoint -> healths.put(endpoint, health(endpoint)));
        final Optional<String> standby = endpoints.stream()
                .filter(endpoint -> isStandby(healths.get(endpoint)))
                .findFirst();
        final String active;
        if (standby.isPresent()) {
            active = standby.get();
            promote(active);
        } else {
            active = promotedEarlier(healths);
            progress.accept("The vault at " + active + " has taken over before. Nothing was changed.");
        }
        awaitSigning(active, timeout);
        progress.accept("The vault at " + active + " signs. It has no standby at this site until you set one up:"
                + " see 'exchange manual networks#after-a-promotion'.");
    }

    private void promote(final String endpoint) throws IOException, SQLException {
        final long sinceMs = System.currentTimeMillis() - RECENT.toMillis();
        final String newest = database.transact(
                connection -> Sql.find(connection, NEWEST_TRANSACTION, row -> row.getString(1), sinceMs));
        final String path = VaultProtocol.PROMOTE_PATH + "?check" + Objects.toString(newest, "");
        final JsonNode copy = commands.post(endpoint, path, secret, new byte[0]);
        final RecordIdentity record = RecordIdentity.parse(copy.path("record").asText());
        final String listedAs = copy.path("listedAs").asText();
        if (database.transact(connection -> Sql.change(connection, PROMOTE, record.epoch() + 1, listedAs, record.id()))
                == 0) {
            throw new IOException("the standby at " + endpoint + " cannot be promoted, because its copy may lack"
                    + " payments: the vault has last signed without it, or no ledger"
                    + " adapter has used the vault yet. See 'exchange manual networks#losing-the-vault'");
        }
        progress.accept("The ledger adapters no longer use the old vault's signatures.");
        try {
            commands.post(endpoint, VaultProtocol.PROMOTE_PATH + "?record=" + record.text(), secret, new byte[0]);
        } catch (final ErrorResponseException ex) {
            throw new IOException(ex.getMessage() + ". Nothing is paid until you run this command again", ex);
        } catch (final IOException ex) {
            // The standby closes its port as soon as it has taken over, so only its health shows the outcome.
            progress.accept("The standby has not confirmed the request. Waiting for its health.");
        }
    }

    private String promotedEarlier(final Map<String, JsonNode> healths) throws IOException, SQLException {
        final RecordIdentity record = database.transact(ActiveVault::storedRecord);
        for (final String endpoint : endpoints) {
            final JsonNode health = healths.get(endpoint);
            if (record != null
                    && health.path("promoted").asBoolean()
                    && record.text().equals(health.path("record").asText())) {
                return endpoint;
            }
        }
        throw new IOException(
                "no standby answers at " + String.join(" or ", endpoints) + ": start it, and list it in VAULT_URL");
    }

    private void awaitSigning(final String endpoint, final Duration timeout) throws IOException, InterruptedException {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        JsonNode health = health(endpoint);
        while (isStandby(health)
                || !HealthStatus.UP.name().equals(health.path("status").asText())) {
            if (System.nanoTime() - deadlineNs > 0) {
                final String problem = health.path("message").asText("it does not answer, or is DOWN");
                throw new IOException("the vault at " + endpoint + " does not sign yet: "
                        + (isStandby(health) ? "it is still a standby" : problem)
                        + ". Repair that, and run this again");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            health = health(endpoint);
        }
    }

    private static boolean isStandby(final JsonNode health) {
        return VaultProtocol.STANDBY_ROLE.equals(health.path("role").asText());
    }

    private JsonNode health(final String endpoint) {
        try {
            return probes.get(endpoint, "/health");
        } catch (final IOException ex) {
            return MissingNode.getInstance();
        }
    }
}
