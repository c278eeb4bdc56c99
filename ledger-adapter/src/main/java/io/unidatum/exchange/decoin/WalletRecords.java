package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.DecoinAddress;
import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads and writes the table {@code settlement_wallets}. */
final class WalletRecords {
    private static final int PROVEN_WALLETS = 8;
    private static final String CREATE = """
            INSERT INTO settlement_wallets
              (wallet_id, kind, kind_index, key_path, address, next_nonce, confirmed, target)
            VALUES (?, ?, ?, ?, ?, 0, 0, 0) ON CONFLICT (wallet_id) DO NOTHING""";
    private static final String LOAD = """
            SELECT wallet_id, kind, kind_index, address, next_nonce, confirmed, target FROM settlement_wallets
            WHERE kind <> 'deposit' ORDER BY kind DESC, kind_index""";
    private static final String MOVE = """
            UPDATE settlement_wallets SET address = ?, updated_at = clock_timestamp()
            WHERE wallet_id = ? AND address = ? AND confirmed = 0""";
    private static final String CREDIT = """
            INSERT INTO settlement_wallets
              (wallet_id, kind, kind_index, key_path, address, next_nonce, confirmed, target)
            VALUES (?, 'deposit', ?, ?, ?, 0, ?, 0) ON CONFLICT (wallet_id) DO UPDATE SET
              confirmed = settlement_wallets.confirmed + excluded.confirmed, updated_at = clock_timestamp()""";
    private static final String DEPOSIT = """
            SELECT kind_index, address, next_nonce, confirmed FROM settlement_wallets
            WHERE wallet_id = ? AND kind = 'deposit'""";
    private static final String UPDATE = """
            UPDATE settlement_wallets w SET target = coalesce(u.target, w.target),
              next_nonce = coalesce(u.nonce, next_nonce), updated_at = clock_timestamp()
            FROM unnest(?::integer[], ?::bigint[], ?::bigint[]) AS u (id, target, nonce)
            WHERE w.wallet_id = u.id AND (u.nonce IS NULL OR w.next_nonce < u.nonce)""";

    private WalletRecords() {}

    /**
     * Loads all wallets, first creating any missing pooled, clearing and transit wallets.
     *
     * @return custody wallets by index, then clearing wallets.
     * @throws SQLException if a database operation fails.
     * @throws IllegalStateException if the signer's keys are not those of the recorded wallets.
     */
    static List<Wallet> loadOrCreate(final Connection connection, final Control control, final TransferSigner signer)
            throws SQLException {
        if (!control.layout().isSegregated()) {
            for (int i = 0; i < control.custodyWallets(); i++) {
                create(connection, i, new KeyPath(KeyPath.Branch.CUSTODY, i), signer);
            }
        }
        for (int i = 0; i < control.clearingWallets(); i++) {
            create(connection, WalletLayout.FIRST_CLEARING + i, new KeyPath(KeyPath.Branch.CLEARING, i), signer);
        }
        final WalletKeys keys = new WalletKeys(signer);
        if (keys.hasOldSeeds()) {
            create(
                    connection,
                    WalletLayout.TRANSIT,
                    new KeyPath(KeyPath.Branch.CLEARING, WalletLayout.TRANSIT - WalletLayout.FIRST_CLEARING),
                    signer);
        }
        final List<Wallet> wallets = Sql.list(connection, LOAD, WalletRecords::read);
        int proven = 0;
        for (final Wallet wallet : wallets) {
            // Segregated wallets can be numerous, so verify only a few keys here; each is verified before it signs.
            // With retired seeds, all must be checked to find the wallets to drain.
            if (keys.hasOldSeeds()
                    || wallet.isClearing()
                    || !control.layout().isSegregated()
                    || proven++ < PROVEN_WALLETS) {
                wallet.old(keys.pathOf(wallet).oldSeed() > 0);
            }
        }
        return wallets;
    }

    /** Records a wallet unless it already exists, and returns it with zero balances. */
    static Wallet create(final Connection connection, final int id, final KeyPath path, final TransferSigner signer)
            throws SQLException {
        final Wallet wallet = new Wallet(id, path, DecoinAddress.of(signer.publicKey(path)));
        final String kind = path.branch().name().toLowerCase(Locale.ROOT);
        Sql.change(connection, CREATE, id, kind, path.index(), path.toString(), wallet.address());
        return wallet;
    }

    private static Wallet read(final ResultSet row) throws SQLException {
        final KeyPath.Branch branch = KeyPath.Branch.valueOf(row.getString(2).toUpperCase(Locale.ROOT));
        final Wallet wallet = new Wallet(row.getInt(1), new KeyPath(branch, row.getInt(3)), row.getString(4));
        wallet.nextNonce(row.getLong(5));
        wallet.confirmed(row.getLong(6));
        wallet.target(row.getLong(7));
        return wallet;
    }

    /** Changes an empty wallet's address. Minted funds that were set aside stay at the old address. */
    static void move(final Connection connection, final Wallet wallet, final String address) throws SQLException {
        if (Sql.change(connection, MOVE, address, wallet.id(), wallet.address()) != 1) {
            throw new SQLException(wallet.name() + " wallet is not empty in the records");
        }
        Sql.change(connection, "DELETE FROM settlement_external_flows WHERE wallet_id = ? AND NOT counts", wallet.id());
    }

    /** Returns the wallet id of an account's deposit address. */
    static int depositId(final long account) {
        return -Math.toIntExact(account);
    }

    /** Adds a credit to a deposit address's recorded balance, creating its row on the first credit. */
    static void credit(final Connection connection, final Bookings.Credit credit) throws SQLException {
        final int account = Math.toIntExact(credit.account());
        final String path = new KeyPath(KeyPath.Branch.DEPOSIT, account).toString();
        Sql.change(connection, CREDIT, depositId(account), account, path, credit.address(), credit.amount());
    }

    /** Returns the wallet of an account's deposit address, creating its row if necessary. */
    static Wallet depositOf(final Connection connection, final long account, final TransferSigner signer)
            throws SQLException {
        credit(connection, new Bookings.Credit(account, depositAddress(connection, account, signer), 0));
        return loadDeposit(connection, depositId(account));
    }

    /** Prefers the address already issued to the customer, which may derive from a retired seed. */
    private static String depositAddress(final Connection connection, final long account, final TransferSigner signer)
            throws SQLException {
        final String query = "SELECT address FROM deposit_addresses WHERE account_id = ?";
        final String address = Sql.find(connection, query, row -> row.getString(1), account);
        return address == null
                ? DecoinAddress.of(signer.publicKey(new KeyPath(KeyPath.Branch.DEPOSIT, Math.toIntExact(account))))
                : address;
    }

    /** Loads a deposit address's wallet, without any pending amounts. */
    static Wallet loadDeposit(final Connection connection, final int id) throws SQLException {
        final Wallet deposit = Sql.find(
                connection,
                DEPOSIT,
                row -> {
                    final KeyPath path = new KeyPath(KeyPath.Branch.DEPOSIT, row.getInt(1));
                    final Wallet wallet = new Wallet(id, path, row.getString(2));
                    wallet.nextNonce(row.getLong(3));
                    wallet.confirmed(row.getLong(4));
                    return wallet;
                },
                id);
        if (deposit == null) {
            throw new SQLException("deposit wallet " + id + " is not in the records");
        }
        return deposit;
    }

    /** Adds credited but unswept deposits to their custody wallets. */
    static void loadUnswept(final Connection connection, final WalletBook book) throws SQLException {
        Sql.each(
                connection,
                "SELECT kind_index, confirmed FROM settlement_wallets WHERE kind = 'deposit' AND confirmed <> 0",
                row -> book.custodyOf(row.getLong(1)).addUnswept(row.getLong(2)));
    }

    /** Adds deltas to the recorded balances, by wallet id. */
    static void add(final Connection connection, final Map<Integer, Long> amounts) throws SQLException {
        Sql.batch(
                connection,
                "UPDATE settlement_wallets SET confirmed = confirmed + ?, updated_at = clock_timestamp()"
                        + " WHERE wallet_id = ?",
                amounts.entrySet(),
                entry -> new Object[] {entry.getValue(), entry.getKey()});
    }

    /** Resets all recorded balances to zero for a new chain. */
    static void empty(final Connection connection) throws SQLException {
        Sql.change(connection, "UPDATE settlement_wallets SET confirmed = 0, updated_at = clock_timestamp()");
    }

    static void nextNonce(final Connection connection, final int walletId, final long nonce) throws SQLException {
        final String update = "UPDATE settlement_wallets SET next_nonce = ? WHERE wallet_id = ? AND next_nonce < ?";
        if (Sql.change(connection, update, nonce, walletId, nonce) != 1) {
            throw new SQLException("wallet " + walletId + " has used nonce " + (nonce - 1) + " already");
        }
    }

    /** Stores the given target balances and next nonces. Both maps are keyed by wallet id. */
    static void update(
            final Connection connection, final Map<Integer, Long> targets, final Map<Integer, Long> nextNonces)
            throws SQLException {
        final Set<Integer> ids = new TreeSet<>(targets.keySet());
        ids.addAll(nextNonces.keySet());
        if (ids.isEmpty()) {
            return;
        }
        final int updated = Sql.change(
                connection,
                UPDATE,
                ids.toArray(Integer[]::new),
                ids.stream().map(targets::get).toArray(Long[]::new),
                ids.stream().map(nextNonces::get).toArray(Long[]::new));
        if (updated != ids.size()) {
            throw new SQLException("a wallet has already used a nonce of this batch");
        }
    }
}
