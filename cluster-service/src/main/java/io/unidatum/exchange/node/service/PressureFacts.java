package io.unidatum.exchange.node.service;

/**
 * Back pressure, pause and clock skew statistics of the service. Immutable.
 *
 * @param journalBackPressured the number of back-pressured journal frames since start-up.
 * @param egressBackPressured the number of back-pressured responses since start-up.
 * @param snapshotPauseMs the pause caused by the last snapshot; 0 if there was none.
 * @param clockSkewMs the lead of the node's clock over cluster time; see {@link ClockSkew}.
 */
public record PressureFacts(
        long journalBackPressured, long egressBackPressured, long snapshotPauseMs, long clockSkewMs) {
    static final PressureFacts NONE = new PressureFacts(0, 0, 0, 0);
}
