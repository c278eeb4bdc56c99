package io.unidatum.exchange.decoin.funds;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.unidatum.exchange.runtime.health.DiagnosedHealth;
import io.unidatum.exchange.runtime.health.Diagnosis;

/** The health of DEC deposits and withdrawals. {@code scannedHeight} is -1 until a block has been scanned. */
public record FundsHealth(@JsonUnwrapped Diagnosis diagnosis, long scannedHeight, int waitingWithdrawals)
        implements DiagnosedHealth {}
