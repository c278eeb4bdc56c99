package io.unidatum.exchange.benchmarks.catalogue;

import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.arrivals.ArrivalsBenchmark;
import io.unidatum.exchange.benchmarks.book.BookProgram;
import io.unidatum.exchange.benchmarks.book.FlowsProgram;
import io.unidatum.exchange.benchmarks.chains.ChainsProgram;
import io.unidatum.exchange.benchmarks.cluster.ClusterProgram;
import io.unidatum.exchange.benchmarks.cluster.DurableClusterBenchmark;
import io.unidatum.exchange.benchmarks.cluster.SnapshotProgram;
import io.unidatum.exchange.benchmarks.cost.CostProgram;
import io.unidatum.exchange.benchmarks.curve.CurveProgram;
import io.unidatum.exchange.benchmarks.curve.OverloadBenchmark;
import io.unidatum.exchange.benchmarks.engine.EngineBenchmark;
import io.unidatum.exchange.benchmarks.engine.PausesProgram;
import io.unidatum.exchange.benchmarks.ledger.LedgerBenchmark;
import io.unidatum.exchange.benchmarks.model.ModelProgram;
import io.unidatum.exchange.benchmarks.page.PageProgram;
import io.unidatum.exchange.benchmarks.path.DurablePathBenchmark;
import io.unidatum.exchange.benchmarks.path.FeedProgram;
import io.unidatum.exchange.benchmarks.path.PathProgram;
import io.unidatum.exchange.benchmarks.retention.PagingProgram;
import io.unidatum.exchange.benchmarks.retention.RetentionProgram;
import io.unidatum.exchange.benchmarks.settlement.SettlementBenchmark;
import io.unidatum.exchange.benchmarks.view.ViewProgram;
import io.unidatum.exchange.benchmarks.width.WidthBenchmark;
import io.unidatum.exchange.runtime.task.Task;
import io.unidatum.exchange.runtime.task.TaskCatalogue;
import java.util.List;
import org.openjdk.jmh.Main;

/** The catalogue of benchmarks, with the JVM options of each. */
public final class Benchmarks implements TaskCatalogue {
    @Override
    public String kind() {
        return "benchmark";
    }

    @Override
    public List<Task> tasks() {
        final Settings settings = Settings.ofEnvironment();
        final boolean isComparison = !settings.word("FROM", "").isEmpty();
        return List.of(
                forked(
                        "book",
                        "The order book against exchange-core's, the same flows in one JVM",
                        """
                        TURNS     measured turns per engine and flow; default: 10
                        MESSAGES  measured messages per flow; default: 1000000
                        FLOWS     flows to run, separated by commas; default: touch,static,swing,crash,mixed
                        SCALING   no: skip the comparison of book sizes
                        SEED      seed of the generated flows; default: 1
                        """,
                        BookProgram.class,
                        "-Xms3g -Xmx3g -XX:+UseParallelGC -XX:+AlwaysPreTouch -XX:+UseTransparentHugePages "
                                + "-Djol.magicFieldOffset=true -Djol.skipHotspotSAAttach=true "
                                + "-XX:+IgnoreUnrecognizedVMOptions -XX:+EnableDynamicAgentLoading "
                                + "-Djdk.attach.allowAttachSelf=true"),
                forked(
                        "flows",
                        "The order book on the five flows of a public benchmark, checked by its hashes",
                        """
                        PART     static, normal, swing_25, swing_40, flash_crash or all; default: all
                        TURNS    measured turns per engine and flow; default: 5
                        HARNESS  folder with that benchmark's harness: also run it on each adapter built there
                        """,
                        FlowsProgram.class,
                        "-Xms2g -Xmx2g -XX:+UseParallelGC -XX:+AlwaysPreTouch -XX:+UseTransparentHugePages"),
                forked(
                        "engine",
                        "The whole state machine, from SBE command to journal frame, on one core",
                        """
                        PART         small (the mixed flow), promise (new limit orders), large, sustained (the promise
                                     with a gateway's validity), state (memory and snapshots), peer (exchange-core
                                     beside small and promise), several separated by commas, or all; default: all
                        TURNS        measured turns per part and JVM; default: 5
                        WARMUPS      warm-up turns before them; default: 3
                        COMMANDS     commands per turn; default: 2000000
                        ROUNDS       JVMs per build; default: 1
                        FROM         a commit from 0.5.0 on, or a distribution's folder: that build and this one
                                     alternate; none: this build alone. The defaults are then ROUNDS=3, TURNS=3
                                     and COMMANDS=400000, except in sustained
                        ENCODING     the highest encoding version to switch on; default: each build's newest
                        IDS          number: the gateway numbers the commands; client: the request store remembers each
                                     as well, as it always does before encoding version 11; default: number
                        GROUP        commands per log entry: up to 256, or 64 before encoding version 11; default: 64
                        VALID_MS     how far ahead of the cluster's time a command's validUntil is; default: 100
                        DURATION_S   seconds of cluster time in sustained, whose validity is 25 s; default: 60
                        STATE_LARGE  accounts and orders whose memory state measures; default: 1000000
                        SEED         seed of the generated flows; default: 1
                        CHECKS       1 or 0: with or without Agrona's bounds checks; default: as a node
                        GC           Parallel, Serial, G1 or Z; default: as a node
                        JVM_PROFILE, NODE_HEAP_MB, EXCHANGE_JAVA_OPTS: as for a node; the default profile is server
                        """,
                        EngineBenchmark.class,
                        // These options apply to the peer. Each build's launcher supplies its own.
                        "-Xms1g -Xmx4g -XX:+UseParallelGC -XX:+UseTransparentHugePages"),
                forked(
                        "cost",
                        "The CPU time of each command of a customer, in a nearly empty exchange and in a full one",
                        """
                        ACCOUNTS  other customers in the full exchange, each with ten orders; default: 100000
                        ENCODING  the encoding version, from 11 on; default: the newest
                        """,
                        CostProgram.class,
                        "-Xms2g -Xmx2g -XX:+UseParallelGC -XX:+UseTransparentHugePages"),
                forked(
                        "pauses",
                        "The longest log entries of a full exchange: a version switch, a mass expiry, a mass cancel",
                        "ACCOUNTS  accounts, each with a deposit and an open order; default: 1000000",
                        PausesProgram.class,
                        "-Xms4g -Xmx4g -XX:+UseZGC"),
                forked(
                        "view",
                        "The heap that a gateway's read model needs for each account, key and order",
                        """
                        ACCOUNTS   accounts, each with three balances, a key and a position; default: 1000000
                        ORDERS     open orders in 500 markets; default: 4194304
                        LEVELS     price levels per market; default: 1000
                        CACHE_MIB  size of the history cache; default: 256
                        """,
                        ViewProgram.class,
                        // Disable compressed references to match ZGC's object sizes, but use the serial collector,
                        // which reports the live heap exactly.
                        "-Xms3g -Xmx3g -Xmn256m -XX:+UseSerialGC -XX:MarkSweepDeadRatio=0 -XX:-UseCompressedOops"),
                forked(
                        "cluster",
                        "Orders through real node processes, beside a service that only answers and records",
                        """
                        PART          single, pause, window, batch20, batch64, open, half, several of them separated
                                      by commas, or all; default: all
                        MEMBERS       cluster sizes to run one after the other: 3, 1 or 3,1; default: 3,1
                        TURNS         turns per service; default: 2
                        DURATION_S    seconds per part; default: 3
                        WARMUP_S      seconds of warm-up before the first part of a turn; default: 3
                        WINDOW        orders in flight in window; default: 1000
                        BATCH_WINDOW  orders in flight in batch20 and batch64, at most 4096; default: 4000
                        RATE          orders per second in open; default: 5000
                        PAUSE_MS      pause before each order in pause; default: 100
                        ECHO          no: run the exchange alone; default: yes
                        DURABLE       no: take turns only at FILE_SYNC_LEVEL=0, not also at 1; default: yes
                        FOLDER        folder for the nodes' data; default: a temporary one
                        SATURATED     commands per second of which half offers half; default: the better of batch20 and
                                      batch64 in the same turn, which with FROM is the earlier build's
                        FROM          a commit from 0.5.0 on, or a distribution's folder: instead of the echo, that
                                      build and this one take turns; none: this build alone. The defaults are then
                                      FILE_SYNC_LEVEL=1, MEMBERS=3, TURNS=3, WARMUP_S=24, DURATION_S=2 and
                                      PART=batch20,batch64,window,half,single
                        PREPARE       no: with FROM, do not bring the builds' class caches up to date; default: yes
                        ENCODING, IDS, VALID_MS: as for the benchmark engine; the default validity is 1000
                        IDLE_STRATEGY, FILE_SYNC_LEVEL, JVM_PROFILE: as for the exchange; the default level is 0
                        """,
                        isComparison ? DurableClusterBenchmark.class : ClusterProgram.class,
                        "-Xms256m -Xmx256m -XX:+UseSerialGC -XX:MaxDirectMemorySize=2g"),
                forked(
                        "snapshot",
                        "The longest wait of a trader during a snapshot, beside Aeron's blocking snapshots",
                        """
                        ORDERS    numbers of open orders, separated by commas; default: 100000,1000000
                        MEMBERS   nodes in the cluster; default: 3
                        TURNS     snapshots of each kind; default: 3
                        WARMUP_S  seconds of trading before the measurements; default: 8
                        FOLDER    folder for the nodes' data; default: a temporary one
                        FILE_SYNC_LEVEL, JVM_PROFILE: as for the exchange; defaults: 0 and server
                        """,
                        SnapshotProgram.class,
                        "-Xms256m -Xmx256m -XX:+UseSerialGC -XX:MaxDirectMemorySize=2g"),
                forked(
                        "path",
                        "The exchange as 'run' starts it, over REST, binary port and WebSocket, beside a bare server",
                        """
                        PART         idle, rest_pause, rest, rest64, rest_open, binary_pause, binary, batch20, fix,
                                     fix32, fix_open, spot_open, trades1, trades100, trades1000, several
                                     of them separated by commas, or all; default: all
                        TURNS        turns of the exchange and of the bare handler; default: 2
                        DURATION_S   seconds per part that measures latency; default: 4
                        LOAD_S       seconds per part that measures throughput; default: 40
                        WARMUP_S     seconds of warm-up before the first part of a turn; default: 4
                        PAUSES       pauses of a second, each followed by an order; default: 8
                        RATE         orders per second in the parts that end in _open; default: 500
                        CONNECTIONS  connections of rest64 and of the HTTP parts that end in _open; default: 64
                        SESSIONS     sessions of batch20; default: 4
                        TRADES       trades per second for the subscribers, at most; default: 10
                        ECHO         no: run the exchange alone; default: yes
                        DURABLE      no: take turns only at FILE_SYNC_LEVEL=0, not also at 1; default: yes
                        FOLDER       folder for all data; default: a temporary one
                        FROM         a commit or a distribution's folder: that build and this one take turns at
                                     FILE_SYNC_LEVEL=1; none: this build alone. The parts are then rest64, lone, idle
                                     and binary, and the defaults TURNS=3, WARMUP_S=60, DURATION_S=10 and TRADES=50;
                                     SESSIONS counts pairs. The part commit, from a trade's commit to a subscriber,
                                     runs only if it is named
                        PREPARE      no: with FROM, do not bring the builds' class caches up to date; default: yes
                        All settings of the exchange itself apply as well, except ports and DATA_DIR
                        POSTGRES_HOME: a folder with bin/postgres, to run instead of the embedded PostgreSQL
                        """,
                        isComparison ? DurablePathBenchmark.class : PathProgram.class,
                        "-Xms384m -Xmx384m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"),
                forked(
                        "feed",
                        "From an order to the subscribers of each channel, beside a bare cluster and server",
                        """
                        PART         all, or several of these, separated by commas: orders (one at a time), idle, and
                                     cases. A case is named CHANNEL_SUBSCRIBERS_LOAD, such as book_1000_half, and some
                                     of these words select all cases that have them. The channels are trades, book,
                                     level3, complete, sbe and fills; the loads are light and half. Default: all
                        SUBSCRIBERS  the larger audience; the other is 1; fills has at most 100; default: 1000
                        SAMPLES      updates that each case times; default: 2000
                        DURATION_S   seconds after which a case ends with fewer samples; default: 120
                        LOAD_S       seconds for which the throughput is measured; default: 40
                        WARMUP_S     seconds of warm-up of each build; default: 40
                        TURNS        turns of each build; default: 1
                        FROM         a commit or a distribution's folder: that build also runs beside this one
                        PREPARE      no: do not bring the builds' class caches up to date; default: yes
                        JVM_PROFILE  server: production's options, with figures named feed.server.*; default: small
                        FOLDER       folder for all data; default: a temporary one
                        All settings of the exchange itself apply as well, except ports and DATA_DIR
                        POSTGRES_HOME: a folder with bin/postgres, to run instead of the embedded PostgreSQL
                        """,
                        FeedProgram.class,
                        "-Xms384m -Xmx384m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"),
                forked(
                        "arrivals",
                        "Single orders at random times, at FILE_SYNC_LEVEL=1: latency, CPU time and wake-ups",
                        """
                        PART        binary, rest or all; default: all
                        RATES       orders per second, separated by commas; default: 100,2000,5000
                        DURATION_S  seconds per protocol and rate, and at rest; at most 60; default: 40
                        WARMUP_S    seconds of warm-up over the binary port; REST gets twice as many; default: 30
                        TURNS       turns of each build, each with a new exchange; default: 3
                        FROM        a commit or a distribution's folder: that build and this one take turns
                        PREPARE     no: do not bring the builds' class caches up to date; default: yes
                        FOLDER      folder for all data; default: a temporary one
                        All settings of the exchange itself apply as well, except ports and DATA_DIR
                        POSTGRES_HOME: a folder with bin/postgres, to run instead of the embedded PostgreSQL
                        """,
                        ArrivalsBenchmark.class,
                        "-Xms384m -Xmx384m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"),
                forked(
                        "curve",
                        "Latency against offered load at FILE_SYNC_LEVEL=1, as a chart, with a verdict on overload",
                        """
                        PART         rest, binary or all; default: all
                        LOADS        percentages of the sustainable load; default: 10,25,50,75,90,110,150,200
                        RATE         the sustainable load in orders per second; default: measured
                        DURATION_S   timed seconds per load below 200 %; default: 4
                        LOAD_S       timed seconds of the sustainable load, and of loads from 200 %; default: 40
                        TURNS        turns at 200 % over REST, each after finding the sustainable load; default: 5
                        ONSET_S      seconds before a load above 100 % is timed, twice as many from 200 %; default: 5
                        WARMUP_S     seconds of warm-up over REST; the binary port gets a third as many; default: 66
                        CONNECTIONS  HTTP connections; default: 2000
                        SESSIONS     pairs of binary sessions, each with up to 240 orders in flight; default: 16
                        SVG          file for the chart; default: target/latency-curve.svg
                        FROM         a commit or a distribution's folder: that build and this one take turns at the
                                     sustainable load and 200 % only, without a chart; none: this build alone. The
                                     defaults are then PART=rest and TURNS=1
                        ROUNDS       with FROM, new exchanges of each build; default: 5
                        PREPARE      no: with FROM, do not bring the builds' class caches up to date; default: yes
                        FOLDER       folder for all data; default: a temporary one
                        All settings of the exchange itself apply as well, except ports and DATA_DIR
                        POSTGRES_HOME: a folder with bin/postgres, to run instead of the embedded PostgreSQL
                        """,
                        isComparison ? OverloadBenchmark.class : CurveProgram.class,
                        "-Xms384m -Xmx384m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"),
                forked(
                        "ledger",
                        "The journal into PostgreSQL with fsync on: what an order costs in four flows",
                        """
                        PART                 makers, uuids (makers with UUIDs as client ids), trading, accounts
                                             (trading among 100,000), idle and copy (both beside trading), several
                                             separated by commas, or all; default: all
                        LOADS                paced, saturated, or both separated by a comma; default: both
                        RATE                 orders per second of the paced load; default: 4000
                        DURATION_S           seconds for each flow, load and build; default: 12
                        TURNS                turns into which these seconds are divided; default: 3
                        ROUNDS               times that each build starts afresh; figures are medians; default: 1
                        STAGES               above 1: each load is repeated this often in the growing database, with a
                                             checkpoint in each turn, and copy is skipped; default: 1
                        COMMANDS_PER_SECOND  commands generated in advance for each saturated second; default: 100000
                        FROM                 a commit from 0.5.0 on, or a distribution's folder: that build and
                                             this one take turns; default: none
                        BATCH_ROWS           rows at which a batch takes no more commands; default: as the adapter
                        ENCODING             the highest encoding version to switch on; default: each build's newest
                        SEED                 seed of the generated flows; default: 1
                        FOLDER               the servers' data, on the disk to measure; default: a temporary folder
                        JVM_PROFILE, EXCHANGE_JAVA_OPTS: as for the adapter; the default profile is server
                        POSTGRES_HOME: a folder with bin/postgres, to run instead of the embedded PostgreSQL
                        """,
                        LedgerBenchmark.class,
                        // Each build's launcher supplies the options of its adapter.
                        "-Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"),
                forked(
                        "width",
                        "Every operation of every interface, at a usual size and at ten times that; the worst first",
                        """
                        The first five settings give the large size. The usual size has a tenth of each.
                        MARKETS      markets, in all of which the measured account trades; default: 40
                        DAYS         days over which the trades are spread; 0: none; default: 100
                        ACCOUNTS     other customers; default: 1000
                        TRADES       trades, all of the measured account, at least 10000; default: 1000000
                        ORDERS       open orders of the measured account; default: 10000
                        OPERATIONS   regular expression of the operations, such as ^fix or Fills; default: all
                        DURATION_MS  time for which each script of operations is repeated; default: 1000
                        ROWS         operations in each list of the worst; default: 20
                        The SDKs need clients/build to have run
                        FROM         a commit from 0.6.0 on, or a distribution's folder: that build is measured too
                        PREPARE      no: do not bring the builds' class caches up to date; default: yes
                        FOLDER       folder for all data; default: a temporary one
                        All settings of the exchange itself apply as well, except ports and DATA_DIR
                        POSTGRES_HOME: a folder with bin/postgres, to run instead of the embedded PostgreSQL
                        """,
                        WidthBenchmark.class,
                        "-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"),
                forked(
                        "retention",
                        "Reconciliation, history requests, archive and restore on 20 months of generated history",
                        """
                        TRADES       trades at full size, with eight entries and up to 2 kB each; default: 10000000
                        ACCOUNTS     accounts that trade, with 12 balances each; default: 2000
                        SWITCH_MONTH months before the switch to the compact layout; 20: never; default: 1
                        FOLDER       folder for all data; default: a temporary one
                        POSTGRES_HOME: a folder with bin/postgres, to run instead of the embedded PostgreSQL
                        """,
                        RetentionProgram.class,
                        "-Xmx1g -XX:+UseSerialGC"),
                forked(
                        "paging",
                        "Pages of fills, orders and entries after a year of daily partitions, archived or not",
                        """
                        MARKETS    markets, in all of which the busy account trades; default: 200
                        DAYS       days that are archived, before yesterday and today; default: 365
                        DAY_TRADES trades on each of these days; default: 500
                        TURNS      measured turns of each page; default: 15
                        FOLDER     folder for all data; default: a temporary one
                        POSTGRES_HOME: a folder with bin/postgres, to run instead of the embedded PostgreSQL
                        """,
                        PagingProgram.class,
                        "-Xmx512m -XX:+UseSerialGC"),
                forked(
                        "settlement",
                        "Trades through PostgreSQL onto a DeCoin node of limited speed, pooled and segregated",
                        """
                        PART       pooled, slow (a node at SLOW_RATE), segregated, several separated by commas, or
                                   all; default: all
                        DURATION_S seconds to measure pooled and slow for; default: 60
                        TURNS      turns into which these seconds are divided; default: 1
                        FROM       a commit from 0.5.0 on, or a distribution's folder: that build and this one
                                   take turns; default: none
                        WALLETS    pooled custody wallets; default: 8, as CUSTODY_WALLETS
                        WARMUP     seconds of warm-up before the first turn; default: 20
                        TRADES     trades per second for pooled and slow; default: 1000
                        ACCOUNTS   accounts that trade; default: 1000
                        NODE_RATE  transfers per second that the node accepts; default: 300
                        SLOW_RATE  transfers per second that the slow node accepts; default: 50
                        STEP       seconds per step of the search with segregated wallets; default: 15
                        SEED       seed of the generated trades; default: 1
                        FOLDER     PostgreSQL's data, on the disk to measure; default: a temporary folder
                        JVM_PROFILE, EXCHANGE_JAVA_OPTS: as for the adapter; the default profile is server
                        POSTGRES_HOME: a folder with bin/postgres, to run instead of the embedded PostgreSQL
                        """,
                        SettlementBenchmark.class,
                        "-Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"),
                forked(
                        "chains",
                        "Blocks from two distant Ethereum nodes into PostgreSQL: catching up and keeping up",
                        """
                        BACKLOG     blocks to catch up with; default: 1000
                        BLOCK_RATE  new blocks per second after that; default: 4
                        DURATION_S  seconds to keep up for; default: 30
                        DELAY_MS    round trip to each node; default: 100
                        BUDGET      the network's requests_per_second; default: 0, no limit
                        FOLDER      PostgreSQL's data, on the disk to measure; default: a temporary folder
                        POSTGRES_HOME: a folder with bin/postgres, to run instead of the embedded PostgreSQL
                        """,
                        ChainsProgram.class,
                        "-Xmx256m -XX:+UseSerialGC"),
                forked(
                        "model",
                        "Random histories over all features: the state machine against the plain model, byte by byte",
                        """
                        MINUTES  how long to run; default: 1
                        SEED     seed of the first history; default: taken from the clock
                        STEPS    steps per history; default: 400
                        """,
                        ModelProgram.class,
                        "-Xmx1g -XX:+UseSerialGC"),
                forked(
                        "page",
                        "The main benchmarks in turn; writes their tables in the manual, sizing and the README",
                        """
                        RUN     folder for each step's output; steps that are complete there are not measured again;
                                default: target/benchmarks/COMMIT
                        FOLDER  folder for all data, on the disk to measure; default: a temporary one
                        POSTGRES_HOME: a folder with bin/postgres, to run instead of the embedded PostgreSQL
                        """,
                        PageProgram.class,
                        "-Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"),
                new Task(
                        "jmh",
                        "The small parts of book and engine under JMH, with allocation; arguments are JMH's",
                        List.of("JMH  regular expression of the benchmarks to run; default: all"),
                        arguments -> ForkedProgram.run(
                                Main.class,
                                List.of("-Xmx256m", "-XX:+UseSerialGC"),
                                arguments.isEmpty() ? List.of("-prof", "gc", settings.word("JMH", ".")) : arguments)));
    }

    static Task forked(
            final String name,
            final String description,
            final String settings,
            final Class<?> program,
            final String jvmOptions) {
        return new Task(
                name,
                description,
                settings.lines().toList(),
                arguments -> ForkedProgram.run(program, List.of(jvmOptions.split(" ")), arguments));
    }
}
