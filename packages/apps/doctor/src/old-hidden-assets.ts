/**
 * Finds groups whose hidden assets can have the unsafe version 1 of the rules (protocol/hidden-transfers §10).
 * @module
 */
import { concatBytes, recordOf, to0x } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { type GenesisParameters, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { addressOfNative } from '@bcos-ts/protocol/internal/contracts'
import { extensionsOf } from '@bcos-ts/protocol/internal/groups'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import { type Finding, ok, skipped, warning } from './finding.ts'
import { say } from './messages.ts'
import { numberOf, type RunningNodeView, textOf } from './node-rpc.ts'

const HIDDEN_ASSET = `0x${addressOfNative('hiddenAsset')}`
/** `0x` and one word. */
const FIRST_WORD = 66

const OLD_RULES = say('oldAssets')
const UPGRADE = say('oldAssetsRemedy')

/** One finding for each group with hidden transfers. */
export async function checkHiddenAssets(
  groups: readonly { readonly genesis: Pick<GenesisParameters, 'groupId' | 'rules'> }[],
  { ask }: Pick<RunningNodeView, 'ask'>,
  suite: CryptoSuite,
): Promise<Finding[]> {
  // The version for a name without an asset is that of the group.
  const data = concatBytes(
    selectorOf(HiddenSignature.versionOf, suite),
    encodeAbi(['string'], ['']),
  )
  const request = { from: `0x${ZERO_ADDRESS}`, to: HIDDEN_ASSET, value: '0x0', data: to0x(data) }
  const findings: Finding[] = []
  for (const { genesis } of groups) {
    if (!extensionsOf(genesis).has('hidden_transfers')) continue
    const check = say('groupAssets', { group: genesis.groupId })
    const answer = recordOf((await ask('call', [genesis.groupId, request])).result)
    const output = numberOf(answer['status']) === 0 ? textOf(answer['output']) : undefined
    if (output === undefined) findings.push(skipped(check, say('noCallAnswer')))
    else if (numberOf(output.slice(0, FIRST_WORD)) === 2) findings.push(ok(check, say('newAssets')))
    else findings.push(warning(check, OLD_RULES, UPGRADE))
  }
  return findings
}
