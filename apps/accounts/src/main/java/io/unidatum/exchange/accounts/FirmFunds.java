package io.unidatum.exchange.accounts;

import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The balances and blocks that can prevent closing a firm's accounts, as read from the ledger. Immutable.
 *
 * @param blockedAccount an account of the firm that is blocked; 0 if none is.
 * @param balances the balances above zero.
 */
public record FirmFunds(long blockedAccount, boolean isClosed, List<Balance> balances) {
    private static final String STATUS = """
            SELECT min(account_id) FILTER (WHERE status = 2), bool_and(status = 3) FROM public.accounts
            WHERE account_id = ? OR master_account = ?""";

    /** A single query covers all accounts, so a concurrent transfer between them cannot hide funds. */
    private static final String BALANCES = """
            SELECT account_id, asset_id, a.name, available + held, sum(available + held) OVER asset,
              bool_or(held <> 0) OVER asset
            FROM public.accounts JOIN public.balances USING (account_id) JOIN public.assets a USING (asset_id)
            WHERE (account_id = ? OR master_account = ?) AND (available <> 0 OR held <> 0)
            WINDOW asset AS (PARTITION BY asset_id) ORDER BY account_id, asset_id""";

    /**
     * An account's total of an asset.
     *
     * @param isDust whether the whole firm's total is {@link Dust}, and none of it is held.
     */
    public record Balance(long account, int assetId, String asset, long amount, boolean isDust) {
        /** Encodes the command that moves this balance from its closed account to the house. */
        public void encodeMove(final CommandEncoder commands) {
            commands.account(account)
                    .moveFunds()
                    .toAccount(ReservedAccounts.HOUSE)
                    .assetId(assetId)
                    .amount(amount)
                    .reason("dust of a closed account");
        }
    }

    static FirmFunds read(final Connection connection, final long master) throws SQLException {
        final List<Balance> balances = Sql.list(
                connection,
                BALANCES,
                row -> new Balance(
                        row.getLong(1),
                        row.getInt(2),
                        row.getString(3),
                        row.getLong(4),
                        !row.getBoolean(6) && Dust.is(connection, row.getInt(2), row.getLong(5))),
                master,
                master);
        return Sql.find(
                connection, STATUS, row -> new FirmFunds(row.getLong(1), row.getBoolean(2), balances), master, master);
    }

    /** The amounts that the owner can give up. */
    public FundAmounts dust() {
        return sum(true);
    }

    /** The amounts that the owner must withdraw or convert. */
    FundAmounts money() {
        return sum(false);
    }

    private FundAmounts sum(final boolean isDust) {
        return new FundAmounts(balances.stream()
                .filter(balance -> balance.isDust == isDust)
                .collect(Collectors.toMap(Balance::asset, Balance::amount, Long::sum)));
    }

    /**
     * Checks that the firm has nothing but dust that its owner has agreed to give up.
     *
     * @throws RequestRefusal NOT_EMPTY if it has more.
     */
    public void requireEmpty(final FundAmounts agreed) {
        for (final Balance balance : balances) {
            if (!balance.isDust) {
                throw notEmpty(
                        isClosed
                                ? "account " + balance.account
                                        + " is closed, but money has reached it: support must return it"
                                : "account " + balance.account
                                        + " still has money: withdraw or convert all of it first");
            }
        }
        if (!agreed.cover(dust())) {
            throw notEmpty("the account still has money that is too little to withdraw (" + dust()
                    + "): its owner must agree to give it up");
        }
    }

    private static RequestRefusal notEmpty(final String message) {
        return new RequestRefusal(409, "NOT_EMPTY", message);
    }
}
