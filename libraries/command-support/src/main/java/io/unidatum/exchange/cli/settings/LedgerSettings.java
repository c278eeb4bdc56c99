package io.unidatum.exchange.cli.settings;

import io.unidatum.exchange.audit.proof.ProofContext;
import io.unidatum.exchange.audit.reconciliation.ReconciliationContext;
import io.unidatum.exchange.backend.BackEndContext;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.decoin.SettlementContext;
import io.unidatum.exchange.decoin.funds.FundsContext;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.runtime.settings.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Settings of the ledger adapter's components, and the custody seeds that they share. */
public final class LedgerSettings extends SettingGroup {
    public final LedgerContext adapter = new LedgerContext();
    public final SettlementContext settlement = new SettlementContext();
    public final FundsContext funds = new FundsContext();
    public final CustodyContext custody = new CustodyContext();
    public final ReconciliationContext reconciliation = new ReconciliationContext();
    public final ProofContext proof = new ProofContext();
    public final BackEndContext backEnd = new BackEndContext();

    @Setting(
            name = "CUSTODY_SEED_FILE",
            text = "Seed from which the keys of all wallets are derived. Back it up: it controls all the DEC")
    public Path custodySeedFile = Path.of("DATA_DIR/secrets/custody.seed");

    @Setting(
            name = "CUSTODY_OLD_SEED_FILE",
            text = "File with replaced seeds, one per line, if there are any. The DEC of their wallets is moved to "
                    + "those of CUSTODY_SEED_FILE; deposits to their addresses still arrive")
    public Path custodyOldSeedFile = Path.of("DATA_DIR/secrets/custody-old.seed");

    /**
     * Completes the settings of a firm's back end. Returns nothing if it has no secret, which switches it off.
     *
     * @throws UserError if the secret is weak or the custodian's, or if the master secret is missing.
     */
    public Optional<BackEndContext> backEnd(final DataSettings data, final ApiKeySettings apiKeys) {
        final String setting = "BACK_END_SECRET_FILE";
        final Optional<String> secret = SecretFile.read(data.resolve(backEnd.secretFile), setting);
        if (secret.isEmpty()) {
            return Optional.empty();
        }
        if (secret.get().length() < ApiKeySettings.MIN_LENGTH) {
            throw new UserError(
                    setting + ": the secret must have at least " + ApiKeySettings.MIN_LENGTH + " characters");
        }
        if (secret.equals(SecretFile.read(data.resolve(custody.custodianSecretFile), "CUSTODIAN_SECRET_FILE"))) {
            throw new UserError(setting + ": the secret must differ from the custodian's, which can credit any amount");
        }
        backEnd.secret = secret.get();
        backEnd.keySecrets = new ApiSecrets(apiKeys.masterSecret(data))::secretOf;
        return Optional.of(backEnd);
    }

    @Override
    protected List<Object> owners() {
        return List.of(adapter, settlement, funds, custody, reconciliation, proof, backEnd, this);
    }
}
