import { changeStoredList, isText, readStoredList, useStored } from './storage.ts'

const STORED = 'sources'

/** New texts by the names of their files. `undefined` removes a file. */
export type SourceEdits = Iterable<readonly [name: string, text: string | undefined]>

/** What the browser has refused to store. It lasts as long as this tab. */
const unsaved = new Map<string, string | undefined>()

function withUnsaved(stored: readonly SourceFile[]): ReadonlyMap<string, string> {
  const files = new Map(stored.length === 0 ? EXAMPLES : stored)
  for (const [name, text] of unsaved) {
    if (text === undefined) files.delete(name)
    else files.set(name, text)
  }
  return files
}

/** Solidity files of this browser, by name. */
export const storedSources = (): ReadonlyMap<string, string> =>
  withUnsaved(readStoredList(STORED, isFile))

/** The Solidity files of this browser, by name. The result follows the changes of all tabs. */
export const useSources = (): ReadonlyMap<string, string> => useStored(STORED, storedSources)

/** Changes or removes source files, and leaves all others as they are. Returns `false` when the browser does not store the change. */
export function editSources(edits: SourceEdits): boolean {
  for (const [name, text] of edits) unsaved.set(name, text)
  const isKept = changeStoredList(STORED, isFile, (stored) => [...withUnsaved(stored)])
  if (isKept) unsaved.clear()
  return isKept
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
