/**
 * Saves peers that were changed at run time to `config.ini` (protocol/p2p §15).
 * @module
 */
import { readFileSync, realpathSync, statSync } from 'node:fs'
import { editTextFile, messageOf, textOfFile } from '@bcos-ts/common'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { formatEndpoint } from '@bcos-ts/network'
import { withPeers } from '@bcos-ts/protocol/ini'
import { parseNodeConfig } from './config/node-config.ts'

/** Accepts host names, addresses and ports, so that no value can start a new line or key. */
const PRINTABLE = /^[\x21-\x7e]+$/

/**
 * Updates the `node.N` lines of `[p2p]` to exactly these addresses. Lines of unchanged addresses, and all other bytes
 * of the file, stay the same. After a crash the file is the old or the new one. Returns an error message when it failed
 * and the file is unchanged.
 */
export function savePeers(configFile: string, endpoints: readonly string[]): string | undefined {
  try {
    const bad = endpoints.find((one) => !PRINTABLE.test(one))
    if (bad !== undefined) return `${JSON.stringify(bad)} is not an address; nothing was saved`
    // Keeps a symbolic link.
    const file = realpathSync(configFile)
    const bytes = readFileSync(file)
    const text = textOfFile(bytes)
    const next = withPeers(text, endpoints)
    if (next !== text) parseNodeConfig(text, configFile)
    const problem = problemOf(next, configFile, endpoints)
    if (problem !== undefined) return `${problem}; nothing was saved`
    const edited = editTextFile(bytes, () => next)
    if (next !== text) replaceFile(file, edited, statSync(file).mode)
    return undefined
  } catch (error) {
    return `peers cannot be saved: ${messageOf(error)}`
  }
}

/** The new file must contain the requested peers. Otherwise the node would not start again. */
function problemOf(text: string, file: string, endpoints: readonly string[]): string | undefined {
  const { p2p } = parseNodeConfig(text, file)
  const saved = new Set(p2p.peers.map(({ host, port }) => formatEndpoint(host, port)))
  const lost = endpoints.find((one) => !saved.has(one))
  if (lost !== undefined) return `${lost} is not host:port, [v6]:port`
  return saved.size === new Set(endpoints).size ? undefined : 'the file names other peers as well'
}
