package io.unidatum.exchange.drills.alarm;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import java.io.IOException;
import java.util.Map;

/** The alert case for a stuck worker thread. Every call has a deadline, so a debugger is used to suspend the thread. */
final class WorkerCases {
    private static final String LEDGER = "ledger";
    private static final String WORKER = "withdrawal-checks";
    private static final String JVM = "EXCHANGE_JAVA_OPTS";
    private static final String DEBUGGABLE =
            "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0";

    private VirtualMachine ledger;

    private WorkerCases() {}

    static AlarmCase stuckWorker() {
        final WorkerCases debugger = new WorkerCases();
        return AlarmCase.when("the thread that screens withdrawals is suspended", debugger::suspend, "WorkerStuck")
                .follow(
                        "`message` in its `/health` names the worker",
                        target -> target.awaitHealthField(target.exchange()::ledgerHealth, "/message", WORKER))
                .follow("restart the process", debugger::restart);
    }

    private void suspend(final AlarmTestExchange target) throws IOException, IllegalConnectorArgumentsException {
        target.restart(LEDGER, Map.of(JVM, DEBUGGABLE));
        target.awaitHealthField(target.exchange()::ledgerHealth, "/networks/pausedAssets", "0");
        final AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(each -> each.name().equals("com.sun.jdi.ProcessAttach"))
                .findFirst()
                .orElseThrow();
        final Map<String, Connector.Argument> arguments = connector.defaultArguments();
        arguments
                .get("pid")
                .setValue(Long.toString(target.exchange().processes().pid(LEDGER)));
        ledger = connector.attach(arguments);
        ledger.allThreads().stream()
                .filter(thread -> thread.name().equals(WORKER))
                .findFirst()
                .orElseThrow()
                .suspend();
    }

    private void restart(final AlarmTestExchange target) {
        ledger.dispose();
        target.restart(LEDGER, Map.of(JVM, ""));
    }
}
