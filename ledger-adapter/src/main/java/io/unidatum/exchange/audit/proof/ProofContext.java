package io.unidatum.exchange.audit.proof;

import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;
import java.time.Duration;

/** The configuration of {@link Proofs}. It must not be modified once in use. */
public final class ProofContext {
    @Setting(
            name = "PROOF_INTERVAL_S",
            min = 0,
            text = "Time between statements of the proof of reserves, which publish each asset's total and the "
                    + "exchange's addresses; 0 = none. 60 is recommended, and the default in development")
    public Duration interval = Duration.ZERO;

    /** The networks and their vault. */
    public CustodyContext custody = new CustodyContext();

    /** Signs statements if there is no vault. */
    public Ed25519Key adapterKey;

    /** The seed of the DeCoin wallets; null if the exchange does not settle on DeCoin. */
    public Path decoinSeedFile;
}
