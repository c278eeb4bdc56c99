package io.unidatum.exchange.benchmarks.catalogue;

import io.unidatum.exchange.benchmarks.capacity.CapacityProgram;
import io.unidatum.exchange.runtime.task.Task;
import io.unidatum.exchange.runtime.task.TaskCatalogue;
import java.util.List;

/** The catalogue of drills that test the exchange at its capacity limits. */
public final class CapacityDrills implements TaskCatalogue {
    @Override
    public String kind() {
        return "drill";
    }

    @Override
    public List<Task> tasks() {
        return List.of(Benchmarks.forked(
                "capacity",
                "fills an exchange, kills the leader and the gateway, passes every limit and cancels everything",
                """
                PART        small (the small profile's limits), tenth, full, a list of them, or all; default: all
                ACCOUNTS    accounts at full size; default: 1000000
                ORDERS      open orders at full size; default: 2000000
                MARKETS     markets at full size; default: 500
                WEBSOCKETS  WebSockets at full size; default: 10000
                FOLDER      keep the exchanges' state there; default: a folder that is erased
                """,
                CapacityProgram.class,
                "-Xmx512m -Xmn64m -XX:+UseSerialGC"));
    }
}
