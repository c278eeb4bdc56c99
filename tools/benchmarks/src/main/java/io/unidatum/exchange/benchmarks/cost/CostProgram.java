package io.unidatum.exchange.benchmarks.cost;

import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.util.List;

/** Entry point of the {@code cost} benchmark, in its own JVM. */
public final class CostProgram {
    private static final int REPEATS = 1_000;
    private static final int WARM_UPS = 6;
    private static final double MICROSECOND = 1e3;

    private CostProgram() {}

    public static void main(final String[] arguments) {
        final Settings settings = Settings.ofEnvironment();
        final int encoding = settings.count("ENCODING", EncodingVersions.LAST, EncodingVersions.GROUPS);
        final Crowd full = new Crowd(settings.count("ACCOUNTS", Crowd.FULL, Crowd.NEARLY_EMPTY));
        final Crowd few = new Crowd(Crowd.NEARLY_EMPTY);
        Machine.print();

        for (int i = 0; i < WARM_UPS; i++) {
            CostRun.run(few, encoding, REPEATS);
        }
        final List<CostRun.Result> amongMany = CostRun.run(full, encoding, REPEATS);
        final List<CostRun.Result> amongFew = CostRun.run(few, encoding, REPEATS);

        for (int i = 0; i < amongMany.size(); i++) {
            final String name = "cost." + amongMany.get(i).name();
            Figures.print(name + ".empty_us", amongFew.get(i).nanos() / MICROSECOND, "us");
            Figures.print(name + ".full_us", amongMany.get(i).nanos() / MICROSECOND, "us");
            Figures.print(
                    name + ".ratio", amongMany.get(i).nanos() / amongFew.get(i).nanos(), "x");
        }
        Figures.print("cost.clock_us", CostRun.median(() -> {}, REPEATS) / MICROSECOND, "us");
        Figures.print("cost.signature_us", signatureNanos() / MICROSECOND, "us");
    }

    /** The time that a node spends verifying a command's signature, whether or not it accepts the command. */
    private static double signatureNanos() {
        final Ed25519Key key = Ed25519Key.generate();
        final byte[] message = new byte[CommandRules.MAX_FIXED_LENGTH];
        final byte[] signature = key.sign(message);
        return CostRun.median(() -> Ed25519Key.verify(key.publicKey(), message, signature), REPEATS);
    }
}
