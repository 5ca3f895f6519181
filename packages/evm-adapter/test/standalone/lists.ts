import { compile } from './compile.ts'

const SOURCE = `pragma solidity ^0.8.0;
contract Lists {
  uint[1000] places;
  uint[] items;
  mapping(uint => uint) next;
  event Summed(uint sum);
  function fill(uint count) public {
    for (uint i = 0; i < count; i++) { places[i] = i + 1; items.push(i + 1); next[i * 7] = (i + 1) * 7; }
  }
  function link(uint from, uint to) public { next[from] = to; }
  function ofPlaces() public view returns (uint sum) { for (uint i = 0; i < 1000; i++) sum += places[i]; }
  function ofItems() public view returns (uint sum) { for (uint i = 0; i < items.length; i++) sum += items[i]; }
  function ofLinks() public view returns (uint sum) { for (uint at = next[0]; at != 0; at = next[at]) sum += at / 7; }
  function at(uint index) public view returns (uint) { return places[index]; }
  function block_() public view returns (uint, uint, uint) { return (block.chainid, block.number, block.timestamp); }
  // These take other paths if a slot is 0, as it is in a guess.
  function spin() public view returns (uint value) { value = places[0]; while (value < 100) { unchecked { value *= 2; } } }
  function search() public view returns (uint i) { if (places[0] == 0) while (next[++i] != 1) {} }
  function store() public { if (places[1] == 0) places[2] = 99; else emit Summed(places[2] += places[1]); }
}`

/** A contract whose functions `of…` each add the numbers from 1 to the `count` of `fill`. */
export const listsFor = (evmVersion?: string) => compile(SOURCE, evmVersion)('Lists')
