package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.cli.base.ShellWord;
import io.unidatum.exchange.cli.demo.SimulatedTraders;
import io.unidatum.exchange.cli.running.Distribution;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Prints the endpoints and example commands once {@code run} is ready. */
final class Welcome {
    private final RunOptions options;
    private final LocalExchange exchange;
    private final LocalDataFolder folder;

    Welcome(final RunOptions options, final LocalExchange exchange, final LocalDataFolder folder) {
        this.options = options;
        this.exchange = exchange;
        this.folder = folder;
    }

    void print(final RunConsole console, final double seconds) {
        final List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add(String.format("The exchange is ready (%.1f s).", seconds));
        lines.add("");
        lines.add("  Trade       " + exchange.restUrl() + "/  (in a browser)");
        lines.add("  Operate     " + command() + " desk  (in another terminal, same folder: prints a link)");
        lines.add("  REST        " + String.join(" ", exchange.restUrls()));
        lines.add("  WebSocket   " + String.join(" ", exchange.webSocketUrls()));
        if (!exchange.binaryAddresses().isEmpty()) {
            lines.add("  Binary      " + String.join(" ", exchange.binaryAddresses()) + "  (SBE, market makers)");
        }
        if (!exchange.fixAddresses().isEmpty()) {
            lines.add("  FIX 4.4     " + String.join(" ", exchange.fixAddresses()) + "  (orders, institutions)");
        }
        lines.add("  PostgreSQL  " + postgres());
        lines.add("  Redis       " + redis());
        lines.add("  DeCoin      " + decoin());
        lines.add("  Ethereum    "
                + exchange.ethereum()
                        .map(node -> node.url() + "  (development node)")
                        .orElseGet(this::withoutOwnEthereum));
        lines.add("  Nodes       "
                + exchange.members().stream()
                        .map(member -> "http://" + member.status() + "/health")
                        .reduce((left, right) -> left + " " + right)
                        .orElse(""));
        lines.add("  Logs        " + folder.logs());
        lines.add("");
        if (exchange.testAccounts()) {
            lines.add("  DEVELOPMENT MODE: anyone who can reach the REST port can trade with test accounts "
                    + "1001 to 1100");
            lines.add("  without credentials. ENABLE_TEST_ACCOUNTS=false switches this off.");
            lines.add("");
            lines.add(simulatedTraders());
            lines.add("");
            lines.add("Try it, in another terminal:");
            lines.add("");
            lines.addAll(trading());
        } else {
            lines.add("Create an account and an API key for it, in another terminal, same folder:");
            lines.add("");
            lines.add("  " + command() + " admin create-account 1001");
            lines.add("  " + command() + " admin deposit 1001 USD 10000 --id first");
            lines.add("  " + command() + " admin api-key 1001");
        }
        lines.add("");
        if (!hasClassCache()) {
            lines.add("For quicker starts and a shorter warm-up, next time: make -f Makefile.exchange prepare run");
        }
        lines.add("Ctrl-C stops the exchange. Its state is kept.");
        lines.forEach(console::line);
    }

    /** Returns whether {@code exchange prepare} has written one of the files that the launcher script looks for. */
    private static boolean hasClassCache() {
        final Path lib = Distribution.home().orElse(Path.of("")).resolve("lib");
        final String name = "classes-" + System.getProperty("java.version");
        return Files.exists(lib.resolve(name + ".aot")) || Files.exists(lib.resolve(name + ".jsa"));
    }

    /** Returns the launcher command for use in another terminal, where it may not be on the PATH. */
    private String command() {
        final Path here = Path.of("").toAbsolutePath();
        final Path script = Distribution.home().orElse(here).resolve("bin").resolve("exchange");
        final String dataDir = folder.root().equals(here.resolve("data"))
                ? ""
                : "DATA_DIR=" + ShellWord.of(folder.root().toString()) + " ";
        return dataDir + ShellWord.of((script.startsWith(here) ? here.relativize(script) : script).toString());
    }

    private String simulatedTraders() {
        return options.gateway.ctx.simulatedTraders
                ? "  SIMULATED TRADERS: test accounts " + SimulatedTraders.MAKER + " and " + SimulatedTraders.TAKER
                        + " trade in every market, at made-up prices."
                : "  For moving markets, start with SIMULATED_TRADERS=true.";
    }

    private List<String> trading() {
        final String rest = exchange.restUrl();
        final boolean isSimulated = options.gateway.ctx.simulatedTraders;
        final String base = isSimulated ? "BTC" : "DEC";
        return List.of(
                "  curl -s " + rest + "/health",
                "",
                String.join(System.lineSeparator(), isSimulated ? marketOrder() : crossingOrders()),
                "",
                "  curl -s " + rest + "/api/v1/market/" + base + "-USD/orderbook",
                "  curl -s -H 'X-Test-Account: 1002' " + rest + "/api/v1/account/balance",
                "",
                "  npx wscat -c " + exchange.webSocketUrls().get(0)
                        + " -x '{\"type\":\"subscribe\",\"channel\":\"trades\",\"symbol\":\"" + base
                        + "/USD\"}' -w 60");
    }

    private List<String> marketOrder() {
        return List.of(
                "  # account 1002 buys 0.001 BTC from a simulated trader",
                post(1002),
                "    -d '{\"symbol\":\"BTC/USD\",\"side\":\"buy\",\"type\":\"market\",\"quantity\":0.001}'");
    }

    private List<String> crossingOrders() {
        return List.of(
                "  # account 1001 offers 10 DEC at 100 USD, account 1002 buys 4 of them",
                post(1001),
                "    -d '{\"symbol\":\"DEC/USD\",\"side\":\"sell\",\"type\":\"limit\",\"quantity\":10,\"price\":100}'",
                post(1002),
                "    -d '{\"symbol\":\"DEC/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":4,\"price\":100}'");
    }

    private String post(final long account) {
        return "  curl -s -X POST " + exchange.restUrl() + "/api/v1/orders -H 'Content-Type: application/json' "
                + "-H 'X-Test-Account: " + account + "' \\";
    }

    private String postgres() {
        return exchange.ownPostgres()
                ? "postgresql://" + options.postgres.server.user + "@" + exchange.host() + ":"
                        + options.postgres.server.port + "/" + options.postgres.server.database + "  (password in "
                        + (options.postgres.server.password != null
                                ? "POSTGRES_PASSWORD"
                                : options.data.resolve(options.postgres.server.passwordFile))
                        + ")"
                : options.postgres.jdbcUrl(options.data) + "  (yours)";
    }

    private String redis() {
        return exchange.ownRedis()
                ? "redis://" + exchange.host() + ":" + options.redis.port + "  (password in "
                        + (options.redis.password != null
                                ? "REDIS_PASSWORD"
                                : options.data.resolve(options.redis.passwordFile))
                        + ")"
                : options.redis.isOn() ? options.redis.address(options.data) + "  (yours)" : "none";
    }

    private String decoin() {
        return exchange.ownDevnet()
                ? "http://" + exchange.host() + ":" + options.devnet.get().port + "  (development node)"
                : options.decoin.isOn() ? options.decoin.nodeUrl() + "  (yours)" : "none";
    }

    private String withoutOwnEthereum() {
        if (options.networks.file != null) {
            return options.networks.file + "  (yours)";
        }
        return exchange.testAccounts() && !options.ethereum.isOff()
                ? "no node: npm install -g " + EthereumDevnet.PACKAGE + ", then start with a new data folder"
                : "no node";
    }
}
