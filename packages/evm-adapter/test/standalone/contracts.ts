import { createRequire } from 'node:module'
import { runSolc } from '../../../solidity/test/solc.ts'
import type { EvmArtifact } from '../../src/index.ts'

const SOURCE = `pragma solidity ^0.8.20;
contract Token {
  mapping(address => uint256) public balanceOf;
  event Transfer(address indexed from, address indexed to, uint256 amount);
  error TooPoor(uint256 has, uint256 needs);
  constructor(uint256 supply) { balanceOf[msg.sender] = supply; emit Transfer(address(0), msg.sender, supply); }
  function transfer(address to, uint256 amount) external returns (bool) {
    if (balanceOf[msg.sender] < amount) revert TooPoor(balanceOf[msg.sender], amount);
    balanceOf[msg.sender] -= amount;
    balanceOf[to] += amount;
    emit Transfer(msg.sender, to, amount);
    return true;
  }
}
library Doubler { function twice(uint256 n) public pure returns (uint256) { return 2 * n; } }
contract Linked { function twice(uint256 n) external pure returns (uint256) { return Doubler.twice(n); } }
interface Empty { function run() external; }
contract Mortal { uint256 public n = 7; function die() external { selfdestruct(payable(msg.sender)); } }
contract Shop {
  struct Pair { uint256 left; string right; }
  Token public token = new Token(100);
  uint256 public attempts;
  function pay(address to, uint256 amount) public { attempts++; token.transfer(to, amount); }
  function attempt(address to, uint256 amount) external returns (bool) {
    try this.pay(to, amount) { return true; } catch { return false; }
  }
  function make(bytes32 salt) external returns (address) { return address(new Mortal{salt: salt}()); }
  function digest(bytes calldata data) external pure returns (bytes32) { return sha256(data); }
  function ask(address to, bytes calldata data) external returns (bytes memory) {
    attempts++;
    (bool ok, bytes memory answer) = to.staticcall(data);
    require(ok && answer.length > 0, "no answer");
    return answer;
  }
  function divide(uint256 a, uint256 b) external pure returns (uint256) { return a / b; }
  function swap(Pair calldata pair) external pure returns (Pair memory) { return Pair(pair.left + 1, pair.right); }
  function pick(uint256) external pure returns (uint256) { return 1; }
  function pick(bool) external pure returns (uint256) { return 2; }
  function context() external payable returns (address, uint256, uint256, uint256, uint256) {
    return (msg.sender, msg.value, block.number, block.timestamp, block.chainid);
  }
  function spin() external { for (;;) attempts++; }
}`

type Name = 'Token' | 'Doubler' | 'Linked' | 'Empty' | 'Mortal' | 'Shop'

/** The output of the latest solc. Without `evmVersion` it has the default settings. */
export function compileContracts(evmVersion?: string): Readonly<Record<Name, EvmArtifact>> {
  const input = {
    language: 'Solidity',
    sources: { a: { content: SOURCE } },
    settings: { evmVersion, outputSelection: { '*': { '*': ['abi', 'evm.bytecode'] } } },
  }
  const solc = createRequire(import.meta.url).resolve('solc-latest')
  return JSON.parse(runSolc(solc, input)).contracts.a
}
