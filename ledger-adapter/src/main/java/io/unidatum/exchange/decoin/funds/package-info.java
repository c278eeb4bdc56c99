/**
 * DeCoin deposits, sweeps and withdrawals. {@link io.unidatum.exchange.decoin.funds.Funds} assembles the
 * components, which run on the settlement thread because only that thread creates transfers. Ledger balances change
 * only through commands and the journal; the tables of {@code V6__funds.sql} record the on-chain side. Start with
 * {@link io.unidatum.exchange.decoin.funds.FundsCycle}.
 */
package io.unidatum.exchange.decoin.funds;
