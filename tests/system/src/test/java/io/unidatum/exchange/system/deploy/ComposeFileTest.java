package io.unidatum.exchange.system.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.ExchangeCommand;
import io.unidatum.exchange.cli.settings.ContainerSetting;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.cli.settings.SettingTable;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** Static checks of the compose file. {@code make test-containers} runs the checks that need a container engine. */
@Slow
class ComposeFileTest {
    /** Commands that no container runs. A single-host deployment has no second site. */
    private static final Set<String> ELSEWHERE = Set.of("run", "preflight", "standby", "promote");

    private static final Path ROOT = Path.of("../..");
    private static final Pattern VARIABLE = Pattern.compile("(?<!\\$)\\$\\{([A-Z_]+)(?::-([^}]*))?}");

    /** Matches the name and default of a setting that deploy/exchange reads. */
    private static final Pattern SCRIPT_VARIABLE = Pattern.compile("\\$\\(setting ([A-Z_]+) ([^\\s)]+)\\)");

    /** Matches the lists of containers that deploy/exchange restarts. */
    private static final Pattern RENEWED = Pattern.compile("(?m)^(?:readers|nodes)=\\((.+)\\)$");

    /** Variables that only the scripts or the compose file use. */
    private static final Set<String> OWN = Set.of("HEALTH_PORT", "DECOIN_DEVNET_URL", "SETTINGS_SYNTAX");

    /** Matches settings that hold a path, a host or a port. */
    private static final Pattern PLACE = Pattern.compile(".*_(DIR|FILE|FOLDER|HOST|PORT)");

    /** Addresses of other sites, which the containers' internal network cannot reach. */
    private static final Set<String> OF_SITES = Set.of("STANDBY_OF", "STANDBYS", "VAULT_STANDBY", "WITNESS");

    private final String text = read("docker-compose.exchange.yml");
    private final Map<String, Map<String, Object>> file = yaml(text);
    private final Map<String, Object> services = file.get("services");

    @Test
    void shouldHaveTheServicesThatUsersKnow() {
        assertThat(services)
                .containsKeys(
                        "postgres",
                        "redis",
                        "matching-engine",
                        "api-gateway",
                        "websocket-feed",
                        "md-publisher",
                        "decoin-ledger",
                        "oms");
    }

    @Test
    void shouldReadNoVariableThatIsNotDocumented() {
        final Set<String> unknown = new TreeSet<>();
        variables().forEach(variable -> unknown.add(variable.substring(0, variable.indexOf('='))));
        // Every variable passed to a process must be a known setting, because a typo would otherwise go unnoticed.
        services.forEach((name, service) -> {
            if (map(service).get("image").toString().startsWith("${EXCHANGE_IMAGE:-exchange:latest}")) {
                unknown.addAll(map(map(service).get("environment")).keySet());
            }
        });
        settings().forEach(entry -> unknown.remove(entry.name()));
        ContainerSetting.ALL.forEach(setting -> unknown.remove(setting.name()));
        unknown.removeAll(OWN);

        assertThat(unknown).isEmpty();
    }

    @Test
    void shouldDocumentTheDefaultsThatTheFileHas() {
        assertThat(variables())
                .containsAll(ContainerSetting.ALL.stream()
                        .map(setting -> setting.name() + "=" + setting.defaultText())
                        .toList());
    }

    @Test
    void shouldPassOnEverySettingExceptLocations() {
        final Set<String> kept = new TreeSet<>();
        settings().stream()
                .filter(entry -> !ELSEWHERE.containsAll(entry.users()))
                .filter(entry -> !PLACE.matcher(entry.name()).matches())
                .forEach(entry -> kept.add(entry.name()));
        services.forEach((name, service) ->
                kept.removeAll(map(map(service).get("environment")).keySet()));

        kept.removeAll(OF_SITES);
        // Only "run" starts simulated traders, so a gateway in a container must not announce them.
        assertThat(kept)
                .containsExactly(
                        "INSTANCE",
                        "POSTGRES_SSL_MODE",
                        "REDIS_SENTINEL_MASTER",
                        "REDIS_SENTINEL_PASSWORD",
                        "REDIS_SENTINEL_USER",
                        "REDIS_TLS",
                        "REDIS_USER",
                        "SIMULATED_TRADERS");
    }

    @Test
    void shouldConfineEveryContainer() {
        services.forEach((name, service) -> assertThat(map(service))
                .as(name)
                .containsEntry("read_only", true)
                .containsEntry("cap_drop", List.of("ALL"))
                .containsEntry("security_opt", List.of("no-new-privileges:true"))
                .containsKeys("restart", "logging"));
        services.forEach((name, service) -> assertThat(map(
                        map(map(map(service).get("deploy")).get("resources")).get("limits")))
                .as("limits of " + name)
                .containsKeys("cpus", "memory"));
    }

    /** A container that is missing from the script's restart lists would never be upgraded. */
    @Test
    void shouldRenewEveryContainerOfTheExchangeAtARestart() {
        final Set<String> renewed = new TreeSet<>();
        RENEWED.matcher(read("deploy/exchange"))
                .results()
                .forEach(list -> renewed.addAll(List.of(list.group(1).split(" "))));
        services.forEach((name, service) -> {
            final boolean isOurs =
                    map(service).get("image").toString().startsWith("${EXCHANGE_IMAGE:-exchange:latest}");
            if (isOurs
                    && !map(service).containsKey("profiles")
                    && !"no".equals(map(service).get("restart"))) {
                assertThat(renewed).contains(name);
            }
        });
    }

    @Test
    void shouldGiveEveryLongRunningContainerAHealthCheck() {
        services.forEach((name, service) -> {
            // One-shot containers report through their exit code and need no health check.
            if (!"no".equals(map(service).get("restart"))) {
                assertThat(map(map(service).get("healthcheck")))
                        .as("health check of " + name)
                        .containsKeys("test", "interval", "timeout");
            }
        });
    }

    @Test
    void shouldExposeNoPublicPortByDefault() {
        services.forEach((name, service) -> assertThat(strings(service, "ports"))
                .as(name)
                .allMatch(port -> port.startsWith("127.0.0.1:") || port.startsWith("${PUBLIC_HOST:-127.0.0.1}:")));
    }

    /** Operators' commands also query the DeCoin node. */
    @Test
    void shouldGiveOperatorsTheSameNetworkAccessAsTheLedger() {
        assertThat(strings(services.get("operator"), "networks"))
                .containsAll(
                        map(map(services.get("decoin-ledger")).get("networks")).keySet());
    }

    /** Only Docker Desktop defines the name by itself. */
    @Test
    void shouldLetContainersThatCallOutResolveThisMachine() {
        assertThat(List.of("decoin-ledger", "decoin-ledger-2", "decoin-gate", "accounts", "backups", "operator"))
                .allSatisfy(name -> assertThat(strings(services.get(name), "extra_hosts"))
                        .containsExactly("host.docker.internal:host-gateway"));
    }

    @Test
    void shouldStartWithoutTheDecoinGate() {
        assertThat(map(services.get("decoin-gate"))).containsKey("profiles");
        services.forEach(
                (name, service) -> assertThat(String.valueOf(map(service).get("depends_on")))
                        .as(name)
                        .doesNotContain("decoin-gate"));
    }

    @Test
    void shouldKeepTheSenderOfWebhooksAwayFromEveryOtherContainer() {
        assertThat(strings(services.get("webhooks"), "networks")).containsExactly("webhooks");
        assertThat(services.keySet())
                .filteredOn(name ->
                        String.valueOf(map(services.get(name)).get("networks")).contains("webhooks"))
                .containsExactly("webhooks");
    }

    @Test
    void shouldMountOnlyExistingPaths() {
        services.forEach((name, service) -> strings(service, "volumes").forEach(volume -> {
            final String source = VARIABLE.matcher(volume).replaceAll("$2").split(":")[0];
            if (source.startsWith("./")) {
                assertThat(ROOT.resolve(source)).as(name).exists();
            } else if (!source.startsWith("/")) {
                assertThat(file.get("volumes")).as(name).containsKey(source);
            }
        }));
    }

    private static List<SettingTable.Entry> settings() {
        return SettingTable.of(ExchangeCommand.commandLine(SettingSource.load(Map.of())))
                .entries();
    }

    /** The variables that the compose files and the script read, each with its default, as NAME=DEFAULT. */
    private Set<String> variables() {
        final Set<String> variables = new TreeSet<>();
        final Matcher ofFiles = VARIABLE.matcher(text + read("deploy/production.yml"));
        final Matcher ofScript = SCRIPT_VARIABLE.matcher(read("deploy/exchange"));
        Stream.concat(ofFiles.results(), ofScript.results())
                .forEach(found ->
                        variables.add(found.group(1) + "=" + found.group(2).replace("'", "")));
        return variables;
    }

    static Map<String, Map<String, Object>> yaml(final String text) {
        final LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(500);
        return new Yaml(options).load(text);
    }

    private static List<String> strings(final Object service, final String key) {
        final List<String> strings = new ArrayList<>();
        if (map(service).get(key) instanceof List<?> values) {
            values.forEach(value -> strings.add(value.toString()));
        }
        return strings;
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(final Object value) {
        return value == null ? Map.of() : (Map<String, Object>) value;
    }

    private static String read(final String name) {
        try {
            return Files.readString(ROOT.resolve(name));
        } catch (final IOException ex) {
            throw new IllegalStateException(ex);
        }
    }
}
