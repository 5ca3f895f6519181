import { GROUP_ID_MAX, type NodeId } from '@bcos-ts/protocol/internal'
import type { IniEntry, IniFile } from '@bcos-ts/protocol/internal/ini'
import type { ForwardingRoutes } from '@bcos-ts/rpc/internal'

/** Reads `[forwarding]` of `config.ini`, which the agent of an alliance writes. Throws `CONFIG_INVALID_VALUE`. */
export function readForwarding(ini: IniFile): { readonly forwarding?: ForwardingRoutes } {
  const nodeIds = (entry: IniEntry, text: string): readonly NodeId[] => {
    const ids = text.split(',').map((id) => id.trim().toLowerCase())
    if (ids.every((id) => /^[0-9a-f]{128}$/.test(id))) return ids
    throw ini.invalid(entry, 'node ids of 128 hexadecimal digits')
  }
  const groups = new Map<number, readonly NodeId[]>()
  for (const entry of ini.list('forwarding', 'group')) {
    const [number, ids = ''] = entry.value.split(':')
    const groupId = Number(number)
    if (!Number.isInteger(groupId) || groupId < 1 || groupId > GROUP_ID_MAX)
      throw ini.invalid(entry, 'the number of a group, a colon, and node ids')
    groups.set(groupId, nodeIds(entry, ids))
  }
  const [from] = ini.list('forwarding', 'from').flatMap((entry) => nodeIds(entry, entry.value))
  return groups.size === 0 && from === undefined ? {} : { forwarding: { groups, from } }
}
