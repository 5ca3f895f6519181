import { isText, readStoredList, store } from './storage.ts'

const STORED = 'sources'

/** Solidity files of this browser, by name. */
export function storedSources(): ReadonlyMap<string, string> {
  const files = readStoredList(STORED, isFile)
  return new Map(files.length === 0 ? EXAMPLES : files)
}

export function storeSources(files: ReadonlyMap<string, string>): boolean {
  return store(STORED, [...files])
}

type SourceFile = readonly [name: string, text: string]

function isFile(value: unknown): value is SourceFile {
  return Array.isArray(value) && isText(value[0]) && isText(value[1])
}

const EXAMPLES: readonly SourceFile[] = [
  [
    'Counter.sol',
    `// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.0;

contract Counter {
    string public label;
    uint256 public count;

    event Counted(address indexed by, uint256 count);

    constructor(string memory initial) {
        label = initial;
    }

    function add(uint256 amount) public returns (uint256) {
        require(amount > 0, "nothing to add");
        count += amount;
        emit Counted(msg.sender, count);
        return count;
    }
}
`,
  ],
]
