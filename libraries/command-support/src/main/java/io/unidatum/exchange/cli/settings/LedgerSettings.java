package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.audit.proof.ProofContext;
import io.unidatum.exchange.audit.reconciliation.ReconciliationContext;
import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.decoin.SettlementContext;
import io.unidatum.exchange.decoin.funds.FundsContext;
import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;
import java.util.List;

/** Settings of the ledger adapter's components, and the custody seeds that they share. */
public final class LedgerSettings extends SettingGroup {
    public final LedgerContext adapter = new LedgerContext();
    public final SettlementContext settlement = new SettlementContext();
    public final FundsContext funds = new FundsContext();
    public final CustodyContext custody = new CustodyContext();
    public final ReconciliationContext reconciliation = new ReconciliationContext();
    public final ProofContext proof = new ProofContext();

    @Setting(
            name = "CUSTODY_SEED_FILE",
            text = "Seed from which the keys of all wallets are derived. Back it up: it controls all the DEC")
    public Path custodySeedFile = Path.of("DATA_DIR/secrets/custody.seed");

    @Setting(
            name = "CUSTODY_OLD_SEED_FILE",
            text = "File with replaced seeds, one per line, if there are any. The DEC of their wallets is moved to "
                    + "those of CUSTODY_SEED_FILE; deposits to their addresses still arrive")
    public Path custodyOldSeedFile = Path.of("DATA_DIR/secrets/custody-old.seed");

    @Override
    protected List<Object> owners() {
        return List.of(adapter, settlement, funds, custody, reconciliation, proof, this);
    }
}
