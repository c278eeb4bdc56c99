package io.unidatum.exchange.simulator.cluster;

import io.unidatum.exchange.fixtures.cluster.TestFolders;
import io.unidatum.exchange.simulator.world.Rewriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * The entry point to the simulation. All runs in a JVM share one {@link Rewriter}, so that its classes are compiled
 * once.
 */
final class Simulator {
    private static final ClassLoader SIMULATED = new Rewriter(Rule.constantsByMethod());

    private Simulator() {}

    /**
     * Calls the static {@code run} method of a class in the simulation, with a new folder and a log as its first
     * arguments. Only the JDK's types can pass in and out.
     */
    @SuppressWarnings("unchecked")
    static synchronized Map<String, Object> run(final Class<?> program, final Path logFile, final Object... arguments)
            throws IOException, ReflectiveOperationException {
        final Method run = Stream.of(SIMULATED.loadClass(program.getName()).getMethods())
                .filter(method -> method.getName().equals("run"))
                .findFirst()
                .orElseThrow();
        final Path folder = TestFolders.create("exchange-simulation");
        try (PrintWriter log = new PrintWriter(Files.newBufferedWriter(logFile))) {
            return (Map<String, Object>) run.invoke(
                    null,
                    Stream.concat(Stream.of(folder, log), Stream.of(arguments)).toArray());
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
    }
}
