/**
 * A database server knows its node by the first id that the node had. A node with a replaced key keeps that name, and
 * with it its votes. The file is named after the new id, so a copy of the folder gives no other node access.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { replaceFile } from '@bcos-ts/common/internal/files'
import type { NodeId } from '@bcos-ts/protocol'

const fileOf = (conf: string, nodeId: NodeId): string =>
  join(conf, `first-id-of-${nodeId.slice(0, 16)}`)

/** The first id that this node had. `conf` is the folder with the files of the groups. */
export function firstNodeId(conf: string, nodeId: NodeId): NodeId {
  const file = fileOf(conf, nodeId)
  return existsSync(file) ? readFileSync(file, 'utf8').trim() : nodeId
}

/** Records the node's first id under its next id. Call it before the node gets its next key. It can be repeated. */
export function passFirstNodeId(conf: string, from: NodeId, to: NodeId): void {
  replaceFile(fileOf(conf, to), `${firstNodeId(conf, from)}\n`)
}
