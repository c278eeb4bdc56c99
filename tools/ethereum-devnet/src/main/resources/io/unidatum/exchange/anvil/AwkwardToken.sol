// SPDX-License-Identifier: MIT
pragma solidity ^0.8.30;

/**
 * A token with the habits of real ones that make custody hard. Anybody may act as its issuer. Its storage begins as
 * TestToken's does, so that it can replace that token as an upgrade would.
 */
contract AwkwardToken {
    uint8 public constant decimals = 6;
    uint256 private totalShares;
    mapping(address => uint256) private shares;
    mapping(address => bool) private isBlocked;
    bool private isPaused;
    bool private failsSilently;
    uint256 private feePercent;
    uint256 private rebasedPercent;

    event Transfer(address indexed from, address indexed to, uint256 value);

    function balanceOf(address account) external view returns (uint256) {
        return shares[account] * percent() / 100;
    }

    /** Returns no value, and lets a blocked address receive. The event does not mention the fee. */
    function transfer(address to, uint256 value) external {
        if (isPaused || isBlocked[msg.sender]) {
            require(failsSilently);
            assembly {
                mstore(0, 0)
                return(0, 32)
            }
        }
        uint256 moved = value * 100 / percent();
        uint256 fee = moved * feePercent / 100;
        shares[msg.sender] -= moved;
        shares[to] += moved - fee;
        totalShares -= fee;
        emit Transfer(msg.sender, to, value);
    }

    function mint(address to, uint256 value) external {
        uint256 minted = value * 100 / percent();
        totalShares += minted;
        shares[to] += minted;
        emit Transfer(address(0), to, value);
    }

    /** Emits no Transfer event. */
    function confiscate(address account) external {
        totalShares -= shares[account];
        shares[account] = 0;
    }

    function setBlocked(address account, bool blocked) external {
        isBlocked[account] = blocked;
    }

    function setPaused(bool paused) external {
        isPaused = paused;
    }

    function setSilent(bool silent) external {
        failsSilently = silent;
    }

    function setFee(uint256 newPercent) external {
        feePercent = newPercent;
    }

    function rebase(uint256 newPercent) external {
        rebasedPercent = newPercent;
    }

    function percent() private view returns (uint256) {
        return rebasedPercent == 0 ? 100 : rebasedPercent;
    }
}
