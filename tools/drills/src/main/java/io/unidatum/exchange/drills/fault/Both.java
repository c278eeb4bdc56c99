package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.runtime.verdict.Verdict;

/** Combines two concurrent faults. The first is both injected and healed first. */
public record Both(Fault first, Fault second) implements Fault {
    @Override
    public String description() {
        return first.description() + "; " + second.description();
    }

    @Override
    public void begin() {
        first.begin();
        second.begin();
    }

    @Override
    public void check(final Verdict verdict) {
        first.check(verdict);
        second.check(verdict);
    }

    @Override
    public void checkHealed(final Verdict verdict) {
        first.checkHealed(verdict);
        second.checkHealed(verdict);
    }

    @Override
    public void heal() {
        try {
            first.heal();
        } finally {
            second.heal();
        }
    }

    @Override
    public boolean stopsService() {
        return first.stopsService() || second.stopsService();
    }

    @Override
    public boolean endsSessions() {
        return first.endsSessions() || second.endsSessions();
    }
}
