package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.util.List;
import java.util.Map;

/** Restarts processes with an unresponsive host first in a server list. The setting remains after healing. */
public final class DeadFirstHost extends Kill {
    private final RunningExchange exchange;
    private final List<String> processNames;
    private final Map<String, String> settings;

    public DeadFirstHost(
            final RunningExchange exchange, final List<String> processNames, final Map<String, String> settings) {
        super(exchange, "the first host of " + String.join(", ", settings.keySet()) + " does not answer", processNames);
        this.exchange = exchange;
        this.processNames = List.copyOf(processNames);
        this.settings = Map.copyOf(settings);
    }

    @Override
    public void begin() {
        processNames.forEach(name -> exchange.processes().addSettings(name, settings));
        super.begin();
    }
}
