package io.unidatum.exchange.benchmarks.runner;

import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.InstalledPostgres;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.RunningPostgres;
import io.unidatum.exchange.benchmarks.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Starts a program from a build's own jars, on this JDK and without that build's class cache. */
public final class BuildProgram {
    private static final int FIRST_JDK_WITH_AOT_CACHE = 25;

    /** A cache also holds profiles for the compiler, so a build that happens to have one would warm up sooner. */
    private static final String NO_CLASS_CACHE =
            Runtime.version().feature() >= FIRST_JDK_WITH_AOT_CACHE ? "-XX:AOTMode=off" : "-Xshare:off";

    private static final Duration MIN_TURN_LIMIT = Duration.ofMinutes(15);

    /** A turn may spend each configured duration once on each of its parts. */
    private static final int MAX_PARTS_PER_TURN = 10;

    private final Contender contender;
    private final String mainClass;
    private final Map<String, String> environment;
    private Duration turnLimit;

    /** Prepares to start the build's class of the same name as {@code program}. */
    public BuildProgram(final Contender contender, final Class<?> program, final Settings settings) throws IOException {
        this(contender, program.getName(), settings);
    }

    BuildProgram(final Contender contender, final String mainClass, final Settings settings) throws IOException {
        this.contender = contender;
        this.mainClass = mainClass;
        environment = new HashMap<>(settings.asMap());
        environment.putAll(Distribution.SAME_JDK);
        environment.put("EXCHANGE_HOME", contender.build().home().toString());
        environment.put("CLASSPATH", contender.build().classPath());
        final long seconds = Stream.of("DURATION_S", "WARMUP_S", "WARMUP", "STEP")
                .mapToLong(name -> settings.number(name, 0, 0))
                .sum();
        turnLimit = MIN_TURN_LIMIT.plusSeconds(MAX_PARTS_PER_TURN * seconds);
    }

    /** Adds or replaces a setting. */
    public BuildProgram with(final String name, final Object value) {
        environment.put(name, value.toString());
        return this;
    }

    /** Sets the length of a turn after which the program counts as hung. */
    BuildProgram turnLimit(final Duration limit) {
        turnLimit = limit;
        return this;
    }

    /**
     * Starts the program with the JVM options that the build's launcher gives to a component.
     *
     * @param component such as {@code node} or {@code ledger}.
     * @param options additional options, which take precedence.
     */
    public RunningProgram startAs(final String component, final List<String> options) throws IOException {
        final List<String> words = new ArrayList<>();
        words.add(NO_CLASS_CACHE);
        words.add(environment.getOrDefault("EXCHANGE_JAVA_OPTS", ""));
        words.addAll(options);
        // Java treats the first non-option argument as the main class, so ours overrides the launcher's.
        words.add(mainClass);
        with("EXCHANGE_JAVA_OPTS", String.join(" ", words));
        return launch(List.of(contender.build().launcher().toString(), component));
    }

    /**
     * Does as {@link #startAs} for a program that starts a PostgreSQL, and checks after its first turn which one it is.
     *
     * @param folder receives the server's data.
     */
    public Turns startWithPostgres(final String component, final List<String> options, final Path folder)
            throws IOException {
        final Settings settings = new Settings(environment);
        final Optional<InstalledPostgres> installed = InstalledPostgres.of(settings);
        final List<String> allOptions = new ArrayList<>(options);
        if (installed.isPresent()) {
            final Path programs = contender.cleanup().programFolder();
            allOptions.add(installed.get().javaOption(contender.build().classPath(), programs));
        }
        final RunningProgram program = with("FOLDER", folder).startAs(component, allOptions);
        final AtomicBoolean isFirstTurn = new AtomicBoolean(true);
        return () -> {
            final boolean hasNext = program.takeNext();
            if (isFirstTurn.getAndSet(false)) {
                RunningPostgres.confirmBelow(folder, settings);
            }
            return hasNext;
        };
    }

    /** Starts the program with the given JVM options alone, which are separated by spaces. */
    public RunningProgram start(final String options) throws IOException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options.split(" ")));
        command.addAll(Machine.accessOptions());
        command.add(mainClass);
        return launch(command);
    }

    private RunningProgram launch(final List<String> command) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        return new RunningProgram(builder, mainClass.substring(mainClass.lastIndexOf('.') + 1), contender, turnLimit);
    }
}
