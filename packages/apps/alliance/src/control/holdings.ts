import { isBcosError } from '@bcos-ts/common'
import type { Registrar } from '../agent/accounts.ts'
import { agreedGroups } from '../log/agreed-group.ts'
import type { AllianceDirectory, Holding, Holdings } from './control.ts'

/** Collects the balances of all accounts that the organisation has ever had, in the groups in which it takes part now. */
export async function holdingsOf(
  { state, self, host }: Registrar,
  { organisations }: AllianceDirectory,
): Promise<Holdings> {
  const accounts = organisations.find(({ isSelf }) => isSelf)?.accounts ?? []
  const items: Holding[] = []
  const hidden: Omit<Holding, 'amount'>[] = []
  const unknown = new Set<string>()
  for (const { number, name, members } of agreedGroups(state)) {
    if (!members.some(({ member }) => member === self)) continue
    for (const { address } of accounts.filter(({ group = number }) => group === number)) {
      const assets = await host.hiddenAssetsOf?.(number, address).catch(unlessKnown)
      if (assets === undefined && host.hiddenAssetsOf !== undefined) unknown.add(name)
      hidden.push(...(assets ?? []).map((token) => ({ group: name, account: address, token })))
      const found = await host.holdingsOf?.(number, address).catch(unlessKnown)
      if (!found) unknown.add(name)
      else
        items.push(
          ...found.map(({ token, amount }) => ({ group: name, account: address, token, amount })),
        )
    }
  }
  return { items, hidden, unknown: [...unknown] }
}

function unlessKnown(error: unknown): undefined {
  if (!isBcosError(error)) throw error
  return undefined
}
