import { fromUtf8 } from '@bcos-ts/common/internal'
import {
  DEFAULT_RULES,
  hasExtension,
  obstacleToExtension,
  settingsInMark,
} from '@bcos-ts/protocol/internal'
import { extensionNames } from '@bcos-ts/protocol/internal/groups'
import * as declared from '@bcos-ts/protocol/internal/methods'
import { memberGroupOf, type Method } from '../method.ts'
import { implement } from './added.ts'

export const getExtensions: Method = implement(declared.getExtensions, (call, [groupId]) => {
  const { chain } = memberGroupOf(call, groupId)
  const [mark = new Uint8Array()] = chain.header(0)?.extraData ?? []
  const { isFreeStorage, hasHiddenTransfers } = settingsInMark(fromUtf8(mark))
  const terms = {
    suite: call.suite,
    rules: { ...(call.rules ?? DEFAULT_RULES), hasHiddenTransfers },
    isFreeStorage,
    config: (key: string) => chain.systemConfig(key)?.value,
  }
  return Object.fromEntries(
    extensionNames().map((name) => [
      name,
      { isOn: hasExtension(name, terms), obstacle: obstacleToExtension(name, terms) },
    ]),
  )
})
