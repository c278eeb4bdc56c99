// SPDX-License-Identifier: MIT
pragma solidity ^0.8.30;

/** Dollars for development: anybody mints them, and has others' addresses blocked, as issuers of real ones can. */
contract TestToken {
    string public constant name = "Test Dollar";
    string public constant symbol = "USD";
    uint8 public constant decimals = 6;
    uint256 public totalSupply;
    mapping(address => uint256) public balanceOf;
    mapping(address => bool) public isBlocked;

    event Transfer(address indexed from, address indexed to, uint256 value);

    function mint(address to, uint256 value) external {
        totalSupply += value;
        balanceOf[to] += value;
        emit Transfer(address(0), to, value);
    }

    function setBlocked(address account, bool blocked) external {
        isBlocked[account] = blocked;
    }

    function transfer(address to, uint256 value) external returns (bool) {
        require(!isBlocked[msg.sender] && !isBlocked[to], "blocked");
        balanceOf[msg.sender] -= value;
        balanceOf[to] += value;
        emit Transfer(msg.sender, to, value);
        return true;
    }
}
