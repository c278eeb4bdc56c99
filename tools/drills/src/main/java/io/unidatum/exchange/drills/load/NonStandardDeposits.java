package io.unidatum.exchange.drills.load;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.unidatum.exchange.anvil.AwkwardToken;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.drills.load.DepositTarget.Credit;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** Sends deposits through random contracts and in non-standard tokens. None may cause the exchange a loss. */
public final class NonStandardDeposits {
    /** The first of the accounts that are reserved for these deposits and receive no ordinary ones. */
    public static final int FIRST_ACCOUNT = 1061;

    public static final int LAST_ACCOUNT = 1100;

    private static final int ACCOUNTS_PER_GENERATOR = 15;
    private static final int INSTALLED_CONTRACTS = 50;
    private static final int FIRST_ASSET_ID = 11;
    private static final int FEE_PERCENT = 10;
    private static final int REBASED_PERCENT = 200;
    private static final BigInteger TOKEN_UNITS = BigInteger.valueOf(50_000_000);

    private final EthereumDevnet node;
    private final LongFunction<String> addresses;
    private final List<DepositTarget> targets = new ArrayList<>();
    private final List<RandomContracts> generators = new ArrayList<>();
    private final Map<Token, AwkwardToken> tokens = new EnumMap<>(Token.class);
    private int rounds;

    /** The non-standard tokens; each constant's name is its asset name. */
    public enum Token {
        FREEZES,
        PAUSES,
        CHARGES,
        REBASES;

        public int assetId() {
            return FIRST_ASSET_ID + ordinal();
        }

        /** Adds this token to a network's asset list. */
        public void addTo(final ArrayNode assets) {
            assets.addObject()
                    .put("asset", name())
                    .put("asset_id", assetId())
                    .put("contract", contract())
                    .put("decimals", 6)
                    .put("minimum", 1)
                    // Never sweep the fee-charging token: the fee would cause a real shortfall.
                    .put("sweep_minimum", this == CHARGES ? Integer.MAX_VALUE : 0);
        }

        String contract() {
            return "0x%040x".formatted(0x7100 + ordinal());
        }
    }

    /** Installs the contracts. The resulting blocks must not be removed by a later reorg. */
    public NonStandardDeposits(final EthereumDevnet node, final LongFunction<String> addresses, final long seed)
            throws IOException {
        this.node = node;
        this.addresses = addresses;
        addGenerator(seed, false);
        addGenerator(seed + 1, true);
        for (final Token token : Token.values()) {
            tokens.put(token, AwkwardToken.install(node, token.contract()));
        }
        tokens.get(Token.FREEZES).freeze(addTarget(Token.FREEZES, Credit.NONE), true);
        addTarget(Token.FREEZES, Credit.ALL);
        addTarget(Token.PAUSES, Credit.ALL);
        addTarget(Token.CHARGES, Credit.ALL_OR_HELD);
        addTarget(Token.REBASES, Credit.AT_MOST);
        tokens.get(Token.PAUSES).failSilently(true);
        tokens.get(Token.PAUSES).pause(true);
        tokens.get(Token.CHARGES).chargeFee(FEE_PERCENT);
    }

    public List<DepositTarget> targets() {
        return targets;
    }

    /** Runs one random contract from each generator, and deposits the next non-standard token. */
    public void send() throws IOException {
        for (final RandomContracts generator : generators) {
            generator.send(node);
        }
        final List<DepositTarget> ofTokens =
                targets.stream().filter(each -> each.contract() != null).toList();
        final DepositTarget target = ofTokens.get(rounds++ % ofTokens.size());
        final Token token = Token.valueOf(target.asset());
        if (token == Token.PAUSES) {
            tokens.get(token).mint(target.address(), TOKEN_UNITS);
        } else {
            tokens.get(token).transfer(target.address(), TOKEN_UNITS);
        }
        if (token == Token.REBASES) {
            tokens.get(token).rebase(REBASED_PERCENT);
        }
    }

    /** Unpauses the paused token, after which its deposits must be credited. */
    public void unpause() throws IOException {
        tokens.get(Token.PAUSES).pause(false);
    }

    private void addGenerator(final long seed, final boolean selfDestructs) throws IOException {
        final List<String> paid = new ArrayList<>();
        for (int i = 0; i < ACCOUNTS_PER_GENERATOR; i++) {
            paid.add(addTarget("ETH", null, selfDestructs ? Credit.ALL_OR_HELD : Credit.ALL));
        }
        final RandomContracts generator = new RandomContracts(seed, paid, selfDestructs);
        generator.install(node, INSTALLED_CONTRACTS);
        generators.add(generator);
    }

    private String addTarget(final Token token, final Credit credit) {
        return addTarget(token.name(), token.contract(), credit);
    }

    private String addTarget(final String asset, final String contract, final Credit credit) {
        final long account = FIRST_ACCOUNT + targets.size();
        final String address = addresses.apply(account);
        targets.add(new DepositTarget(account, address, asset, contract, credit));
        return address;
    }
}
