/**
 * Fencing between ledger adapters: only the active one can write, even if a former one resumes after a pause. Start
 * with {@link io.unidatum.exchange.ledger.fence.Terms}.
 */
package io.unidatum.exchange.ledger.fence;
