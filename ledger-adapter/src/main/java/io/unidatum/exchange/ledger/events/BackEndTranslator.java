package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.AuditDetails;
import io.unidatum.exchange.ledger.rows.ReferenceRows;
import io.unidatum.exchange.sbe.event.BackEndChangedDecoder;

/** Translates what a firm's back end has done into its ids, its blocks and audit rows. Not thread safe. */
final class BackEndTranslator extends Translator {
    private static final String ACCOUNT = "INSERT INTO back_end_accounts (account_id, external_id) VALUES (?, ?)";
    private static final String KEY =
            "INSERT INTO back_end_keys (api_key_id, account_id, external_id, issued_at) VALUES (?, ?, ?, ?)";
    private static final String BLOCK = "UPDATE back_end_accounts SET block_id = ?::bigint WHERE account_id = ?";

    @Override
    public void onBackEndChanged(final BackEndChangedDecoder event) {
        final long account = event.account();
        switch (event.change()) {
            case OPENED -> batch.reference.add(ACCOUNT, account, event.text());
            case KEY_ISSUED ->
                batch.reference.add(KEY, event.apiKeyId(), account, event.text(), ReferenceRows.time(time));
            case BLOCKED -> batch.reference.add(BLOCK, sequence, account);
            case UNBLOCKED -> batch.reference.add(BLOCK, null, account);
            default -> {
                // ApiKeyChanged records a revocation.
            }
        }
        final AuditDetails details = new AuditDetails("BackEndChanged")
                .text("change", event.change().name())
                .text("text", event.text());
        if (event.apiKeyId() != 0) {
            details.amount("apiKeyId", event.apiKeyId());
        }
        batch.audit(sequence, time, account, event.origin(), details);
    }
}
