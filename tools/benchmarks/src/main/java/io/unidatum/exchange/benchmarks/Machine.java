package io.unidatum.exchange.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Describes the machine that a benchmark runs on, so that its results can be interpreted. */
public final class Machine {
    private static final double GIB = 1 << 30;
    private static final int FIRST_JDK_WITH_UNSAFE_OPTION = 23;

    private Machine() {}

    /** Returns lines that describe the CPU, the load average, the operating system, the JVM and its options. */
    public static List<String> description() {
        final Runtime runtime = Runtime.getRuntime();
        final String load = String.format(
                Locale.ROOT,
                "%.2f",
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        return List.of(
                "Processor  " + processor() + ", " + runtime.availableProcessors() + " cores, load " + load
                        + " before the start",
                "System     " + System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                        + System.getProperty("os.arch"),
                "JVM        " + System.getProperty("java.vm.name") + " " + System.getProperty("java.vm.version"),
                "Options    "
                        + String.join(" ", ManagementFactory.getRuntimeMXBean().getInputArguments()));
    }

    /** Returns the hardware and the operating system in one line, which does not change between runs. */
    public static String summary() {
        final OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return String.format(
                Locale.ROOT,
                "%s, %d cores, %.0f GiB, %s on %s",
                processor(),
                system.getAvailableProcessors(),
                system.getTotalMemorySize() / GIB,
                system.getName(),
                system.getArch());
    }

    /** Returns the options by which this JDK lets Aeron and Agrona reach into it. */
    public static List<String> accessOptions() {
        final List<String> options = new ArrayList<>();
        options.add("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");
        options.add("--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");
        if (Runtime.version().feature() >= FIRST_JDK_WITH_UNSAFE_OPTION) {
            options.add("--enable-native-access=ALL-UNNAMED");
            options.add("--sun-misc-unsafe-memory-access=allow");
        }
        return options;
    }

    public static void print() {
        description().forEach(System.out::println);
    }

    private static String processor() {
        try {
            return Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                    .filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).trim())
                    .findFirst()
                    .orElse("unknown");
        } catch (final IOException e) {
            return "unknown";
        }
    }
}
