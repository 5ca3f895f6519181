import { fromUtf8 } from '@bcos-ts/common'
import {
  DEFAULT_RULES,
  EXTENSION_KEYS,
  hasExtension,
  isExtensionName,
  obstacleToExtension,
  settingsInMark,
} from '@bcos-ts/protocol'
import { memberGroupOf, method, type Method } from '../method.ts'

/** The extensions that this node knows: whether the group has each, and why no vote can switch it on. */
export const getExtensions: Method = method(['i'], (call, [groupId]) => {
  const { chain } = memberGroupOf(call, groupId)
  const [mark = new Uint8Array()] = chain.header(0)?.extraData ?? []
  const { isFreeStorage, hasHiddenTransfers } = settingsInMark(fromUtf8(mark))
  const terms = {
    suite: call.suite,
    rules: { ...(call.rules ?? DEFAULT_RULES), hasHiddenTransfers },
    isFreeStorage,
    config: (key: string) => chain.systemConfig(key)?.value,
  }
  const names = Object.keys(EXTENSION_KEYS).filter(isExtensionName)
  return Object.fromEntries(
    names.map((name) => [
      name,
      { isOn: hasExtension(name, terms), obstacle: obstacleToExtension(name, terms) },
    ]),
  )
})
