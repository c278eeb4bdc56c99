package io.unidatum.exchange.network;

import io.unidatum.exchange.network.keys.Bip32PublicKey;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.network.keys.NetworkKeys;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The settings of one network in {@code NETWORKS_FILE}.
 *
 * @param name the name shown to customers.
 * @param nodes the nodes' URLs. The first is the primary, and all of them must confirm a deposit.
 * @param type {@code ethereum} or {@code bitcoin}.
 * @param chainId the required chain id, on EVM networks.
 * @param chain the required Bitcoin chain: {@code main}, {@code testnet4}, {@code signet}, {@code regtest} or
 *     {@code simnet}.
 * @param depositKey extended public key of {@link NetworkKeys#deposits}, from which addresses are derived.
 * @param firstBlock the height at which scanning starts; null to start after the tip at the first launch.
 * @param confirmations the default for assets that set none.
 * @param traces whether the nodes can trace calls. Without traces, ether sent by contracts is not detected.
 * @param staleAfterS the age of the latest block at which an alert is raised; 0 for no limit.
 * @param explorer a transaction URL with the placeholder {@code {id}}.
 * @param payoutKey extended public key of {@link NetworkKeys#payouts}, from which the hot wallets are derived; null if
 *     an operator pays withdrawals.
 * @param payoutWallets the number of hot wallets. A stuck payment blocks only its own wallet.
 * @param coldAddress receives the funds above {@link NetworkAsset#hotMaximum}.
 * @param feeLimit the maximum fee per transaction, in the native coin.
 * @param hourlyFeeLimit the maximum fees per hour for transfers between the exchange's own addresses.
 * @param reserveMinimum the fee reserve below which an alert is raised.
 * @param deposits false to suspend crediting.
 * @param withdrawals false to suspend new payments.
 * @param replaceAfterS the seconds after which an unmined payment is replaced with a higher fee.
 * @param requestsPerSecond maximum number of calls to each node in a second; 0 for no limit.
 */
public record NetworkSettings(
        String name,
        String type,
        List<URI> nodes,
        long chainId,
        String chain,
        String depositKey,
        Long firstBlock,
        Confirmations confirmations,
        Boolean traces,
        Integer staleAfterS,
        String explorer,
        String payoutKey,
        Integer payoutWallets,
        String coldAddress,
        BigDecimal feeLimit,
        BigDecimal hourlyFeeLimit,
        BigDecimal reserveMinimum,
        Boolean deposits,
        Boolean withdrawals,
        Integer replaceAfterS,
        int requestsPerSecond,
        List<NetworkAsset> assets) {
    public static final String BITCOIN = "bitcoin";

    private static final String ETHEREUM = "ethereum";
    private static final int STALE_AFTER_S = 600;
    private static final int BITCOIN_STALE_AFTER_S = 7_200;
    private static final int PAYOUT_WALLETS = 2;
    private static final int MAX_PAYOUT_WALLETS = 100;
    private static final BigDecimal FEE_LIMIT = new BigDecimal("0.05");
    private static final BigDecimal BITCOIN_FEE_LIMIT = new BigDecimal("0.005");
    private static final BigDecimal FEES_IN_AN_HOUR = BigDecimal.valueOf(20);
    private static final BigDecimal FEES_IN_RESERVE = BigDecimal.valueOf(4);
    private static final int REPLACE_AFTER_S = 60;
    private static final int BITCOIN_REPLACE_AFTER_S = 3_600;
    private static final int WATCHED_BLOCKS = 1_000;
    private static final int BITCOIN_WATCHED_BLOCKS = Confirmations.COINBASE_MATURITY;
    private static final int MAX_REQUESTS_PER_SECOND = 10_000;

    /**
     * Validates the settings and applies defaults.
     *
     * @throws IllegalArgumentException if a setting is invalid.
     */
    public NetworkSettings {
        check(name != null && name.matches("[a-z0-9-]{1,32}"), "a network needs a name of a-z, 0-9 and -, not " + name);
        check(!Set.of("decoin", "status", "message").contains(name), "a network cannot be called " + name);
        check(nodes != null && !nodes.isEmpty(), name + " needs nodes, a list of URLs");
        for (final URI node : nodes) {
            check(
                    node.getHost() != null && Set.of("http", "https").contains(String.valueOf(node.getScheme())),
                    name + ": each of nodes must be an http or https URL");
            NodeCredentials.check(name, node);
        }
        type = type == null ? ETHEREUM : type;
        check(ETHEREUM.equals(type) || BITCOIN.equals(type), name + ": type must be ethereum or bitcoin");
        check(BITCOIN.equals(type) || chainId > 0, name + " needs chain_id, such as 1 for Ethereum");
        chain = chain == null ? "main" : chain;
        check(depositKey != null, name + " needs deposit_key, an extended public key (xpub)");
        check(assets != null && !assets.isEmpty(), name + " needs assets");
        check(firstBlock == null || firstBlock >= 0, name + ": first_block must be 0 or more");
        check(explorer == null || explorer.matches("https?://.*\\{id}.*"), name + ": explorer must be a URL with {id}");
        final Set<String> seen = new HashSet<>();
        for (final NetworkAsset asset : assets) {
            check(seen.add(asset.asset()), name + " has " + asset.asset() + " twice");
            check(
                    asset.contract() != null || seen.add(""),
                    name + " has two assets without a contract: only the network's own coin has none");
        }
        final boolean isBitcoin = BITCOIN.equals(type);
        if (isBitcoin) {
            check(assets.size() == 1, name + ": Bitcoin has one asset");
            assets = List.of(assets.get(0).ofBitcoin());
        }
        confirmations = confirmations != null
                ? confirmations
                : isBitcoin ? Confirmations.ofBitcoin() : Confirmations.ofNetwork();
        traces = !isBitcoin && (traces == null || traces);
        payoutWallets = payoutWallets == null ? PAYOUT_WALLETS : payoutWallets;
        check(
                payoutWallets >= 1 && payoutWallets <= MAX_PAYOUT_WALLETS,
                name + ": payout_wallets must be 1 to " + MAX_PAYOUT_WALLETS);
        feeLimit = feeLimit != null ? feeLimit : isBitcoin ? BITCOIN_FEE_LIMIT : FEE_LIMIT;
        check(feeLimit.signum() > 0, name + ": fee_limit must be above 0");
        hourlyFeeLimit = hourlyFeeLimit != null ? hourlyFeeLimit : feeLimit.multiply(FEES_IN_AN_HOUR);
        reserveMinimum = reserveMinimum != null ? reserveMinimum : feeLimit.multiply(FEES_IN_RESERVE);
        check(
                hourlyFeeLimit.signum() >= 0 && reserveMinimum.signum() >= 0,
                name + ": hourly_fee_limit and reserve_minimum must be 0 or more");
        deposits = deposits == null || deposits;
        withdrawals = withdrawals == null || withdrawals;
        staleAfterS = staleAfterS != null ? staleAfterS : isBitcoin ? BITCOIN_STALE_AFTER_S : STALE_AFTER_S;
        replaceAfterS = replaceAfterS != null ? replaceAfterS : isBitcoin ? BITCOIN_REPLACE_AFTER_S : REPLACE_AFTER_S;
        check(staleAfterS >= 0, name + ": stale_after_s must be 0 or more");
        check(replaceAfterS >= 0, name + ": replace_after_s must be 0 or more");
        check(
                requestsPerSecond >= 0 && requestsPerSecond <= MAX_REQUESTS_PER_SECOND,
                name + ": requests_per_second must be 1 to " + MAX_REQUESTS_PER_SECOND + ", or 0 for no limit");
        for (final NetworkAsset asset : assets) {
            final Confirmations own = asset.confirmations() == null ? confirmations : asset.confirmations();
            check(
                    !isBitcoin || !own.requiresFinality(),
                    name + ": Bitcoin has no finalized blocks: give a number of blocks");
        }
    }

    /**
     * Returns a chain identifier that is independent of the configured name: {@code eip155:1}, {@code bitcoin:main}.
     */
    public String id() {
        return isBitcoin() ? BITCOIN + ":" + chain.toLowerCase(Locale.ROOT) : "eip155:" + chainId;
    }

    /** Derives this network's key branches from a seed. */
    public NetworkKeys keys(final MasterSeed seed) {
        return isBitcoin() ? NetworkKeys.ofBitcoin(seed) : NetworkKeys.ofEthereum(seed);
    }

    /** Parses {@link #depositKey}. */
    public Bip32PublicKey depositPublicKey() {
        return key("deposit_key", depositKey);
    }

    /** Parses {@link #payoutKey}; empty if it is not set. */
    public Optional<Bip32PublicKey> payoutPublicKey() {
        return Optional.ofNullable(payoutKey).map(text -> key("payout_key", text));
    }

    private Bip32PublicKey key(final String setting, final String text) {
        try {
            return Bip32PublicKey.parse(text);
        } catch (final IllegalArgumentException ex) {
            throw new IllegalArgumentException(name + ": " + setting + ": " + ex.getMessage(), ex);
        }
    }

    /** An asset by its name at the exchange; null if it is not on this network. */
    public NetworkAsset asset(final String asset) {
        return assets.stream()
                .filter(each -> each.asset().equals(asset))
                .findFirst()
                .orElse(null);
    }

    /** Returns the native coin, in which fees are paid, or a placeholder if the exchange does not list it. */
    public NetworkAsset coin() {
        return assets.stream()
                .filter(each -> each.contract() == null)
                .findFirst()
                .orElseGet(() -> new NetworkAsset(
                        "COIN", 0, null, null, null, BigDecimal.ONE, null, null, null, null, null, null));
    }

    /** Returns the listed assets, plus the native coin if it is not listed. */
    public List<NetworkAsset> assetsAndCoin() {
        return Stream.concat(assets.stream(), Stream.of(coin())).distinct().toList();
    }

    /** {@link #feeLimit} in the coin's smallest unit. */
    public BigInteger feeLimitUnits() {
        return coin().units(feeLimit);
    }

    /** Returns the asset's confirmation rule, or the network's default. */
    public Confirmations confirmations(final NetworkAsset asset) {
        return asset.confirmations() == null ? confirmations : asset.confirmations();
    }

    /** Returns the number of blocks for which a reorg can reopen a payment. */
    public int watchedBlocks() {
        return isBitcoin() ? BITCOIN_WATCHED_BLOCKS : WATCHED_BLOCKS;
    }

    /** Whether any confirmation tier requires a finalized block. */
    public boolean requiresFinality() {
        return assets.stream().anyMatch(asset -> confirmations(asset).requiresFinality());
    }

    public boolean isBitcoin() {
        return BITCOIN.equals(type);
    }

    public boolean hasTraces() {
        return traces;
    }

    private static void check(final boolean condition, final String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
