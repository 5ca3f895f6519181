/**
 * A node loads archived blocks in the background. A program that contains a node reads those of a folder at once instead,
 * because the methods of a chain are synchronous.
 * @module
 */
import { withBlockingReads } from '@bcos-ts/storage-crud/internal/maintenance'
import type { GroupManager, ManagedGroup } from './group-manager.ts'

/** A proxy of `target` with the members in `replaced`. Its methods read archived blocks synchronously. */
function blocking<T extends object>(target: T, replaced: Partial<T> = {}): T {
  return new Proxy(target, {
    get(_, name) {
      const member: unknown = Reflect.get(Object.hasOwn(replaced, name) ? replaced : target, name)
      if (typeof member !== 'function') return member
      return (...args: unknown[]) => withBlockingReads(() => Reflect.apply(member, target, args))
    },
  })
}

/** The groups of a node as the program around it sees them. */
export function withBlockingChains(groups: GroupManager): GroupManager {
  const shown = (group: ManagedGroup): ManagedGroup =>
    groups.settingsOf(group.id)?.config.storage.archive === undefined
      ? group
      : blocking(group, { chain: blocking(group.chain) })
  return blocking(groups, {
    groups: () => groups.groups().map(shown),
    group: (id) => {
      const group = groups.group(id)
      return group && shown(group)
    },
  })
}
