/**
 * Saves peers that were changed at run time to `config.ini` (protocol/p2p §15).
 * @module
 */
import { InvalidArgumentError, messageOf } from '@bcos-ts/common/internal'
import { editFile } from '@bcos-ts/common/internal/files'
import { formatEndpoint } from '@bcos-ts/network/internal'
import { withPeers } from '@bcos-ts/protocol/internal/ini'
import { parseNodeConfig } from './config/node-config.ts'

/** Matches printable ASCII without blanks. That accepts host names, addresses and ports, and no value can start a new line or key. */
const PRINTABLE = /^[\x21-\x7e]+$/

/**
 * Updates the `node.N` lines of `[p2p]` to exactly these addresses. Lines of unchanged addresses, and all other bytes
 * of the file, stay the same. After a crash the file is the old or the new one. Returns an error message when it failed
 * and the file is unchanged.
 */
export function savePeers(configFile: string, endpoints: readonly string[]): string | undefined {
  try {
    writePeers(configFile, endpoints)
    return undefined
  } catch (error) {
    return `peers cannot be saved: ${messageOf(error)}`
  }
}

/** {@link savePeers} that throws, and applies `edit` in the same write. Returns whether the file has changed. */
export function writePeers(
  configFile: string,
  endpoints: readonly string[],
  edit = (text: string): string => text,
): boolean {
  const bad = endpoints.find((one) => !PRINTABLE.test(one))
  if (bad !== undefined) throw new InvalidArgumentError(JSON.stringify(bad), 'is not an address')
  return editFile(configFile, (text) => {
    // The old text is parsed first. That also refuses an empty file, as an editor leaves it for a moment before it writes.
    parseNodeConfig(text, configFile)
    const next = edit(withPeers(text, endpoints))
    checkPeers(next, configFile, endpoints)
    return next
  })
}

/** Throws unless the new text of `config.ini` contains the requested peers. Otherwise the node would not start again. */
function checkPeers(text: string, file: string, endpoints: readonly string[]): void {
  const { p2p } = parseNodeConfig(text, file)
  const saved = new Set(p2p.peers.map(({ host, port }) => formatEndpoint(host, port)))
  const lost = endpoints.find((one) => !saved.has(one))
  if (lost !== undefined) throw new InvalidArgumentError(lost, 'is not host:port, [v6]:port')
  if (saved.size !== new Set(endpoints).size)
    throw new InvalidArgumentError(file, 'names other peers as well')
}
