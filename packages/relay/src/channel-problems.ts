/**
 * What prevents a channel from working, or soon will.
 * @module
 */
import { type Clock, messageOf, systemClock, utf8 } from '@bcos-ts/common'
import { signerOf, standardSuite } from '@bcos-ts/crypto'
import { ZERO_ADDRESS } from '@bcos-ts/protocol'
import { generateAccount } from '@bcos-ts/sdk'
import { ChainPort } from './chain-port.ts'
import { requireSameBlocks, requireSameContents } from './contradiction.ts'
import { ChainAwayError, ClientExpiresError, ContradictionError, RelayError } from './errors.ts'
import { EthereumPort } from './ethereum/ethereum-port.ts'
import { dateOf, type Trust, trustOf } from './light-client-tip.ts'
import type { DeployedMessenger, MessengerOnEthereum } from './old-contracts.ts'
import { type ChainChannels, type KnownChannel, linkOf, nameOf, readChannels } from './routes.ts'
import type { TargetPort } from './target-port.ts'

/**
 * The errors `RELAY_CONTRADICTION`, `RELAY_CLIENT_EXPIRES`, `RELAY_CLIENT_EXPIRED`, `RELAY_NO_MESSENGER` and `RELAY_CHAIN_AWAY`
 * of these chains and their channels. Closed ends have none. It needs no account.
 */
export async function findChannelProblems(
  chains: readonly (DeployedMessenger | MessengerOnEthereum)[],
  clock: Clock = systemClock,
): Promise<readonly RelayError[]> {
  const problems: RelayError[] = []
  const ports = await Promise.all(
    chains
      .filter(({ messenger = '' }) => messenger !== '')
      .map((chain) =>
        readingPort(chain).catch((error: unknown) => void problems.push(asProblem(chain, error))),
      ),
  )
  const all = await Promise.all(ports.filter((port) => port !== undefined).map(readChannels))
  for (const { port, ends = [], error } of all) {
    if (error !== undefined) problems.push(asProblem(port, error))
    for (const end of ends) problems.push(...(await problemsOf(end, all, clock.nowMs())))
  }
  return problems
}

/** Its key signs nothing. */
async function readingPort(chain: DeployedMessenger | MessengerOnEthereum): Promise<TargetPort> {
  if ('transport' in chain) {
    const secretKey = standardSuite.hash(utf8('reads only'))
    return new EthereumPort({
      ...chain,
      signer: signerOf(standardSuite.keyPair(secretKey), standardSuite),
    })
  }
  const account = generateAccount(await chain.client.suite())
  return new ChainPort({
    ...chain,
    account,
    messenger: chain.messenger ?? '',
    courier: ZERO_ADDRESS,
  })
}

/** Never throws. */
export async function problemsOf(
  end: KnownChannel,
  chains: readonly ChainChannels[],
  nowMs: number,
): Promise<readonly RelayError[]> {
  const problems: RelayError[] = []
  try {
    if ((await end.port.stateOf(end.channel))?.phase === 'closed') return []
    const expiry = expiryOf(end, await trustOf(end), nowMs)
    if (expiry !== undefined) problems.push(expiry)
    const link = await linkOf(end, chains)
    if (link === undefined) return problems
    await requireSameBlocks(link)
    await requireSameContents(link)
    return problems
  } catch (error) {
    const isKnown = error instanceof ContradictionError
    return [isKnown ? error : new ChainAwayError(nameOf(end), messageOf(error)), ...problems]
  }
}

export function expiryOf(
  end: KnownChannel,
  trust: Trust | undefined,
  nowMs: number,
): ClientExpiresError | undefined {
  if (trust === undefined || nowMs < trust.warnsAt) return undefined
  return new ClientExpiresError(nameOf(end), dateOf(trust.expiresAt), nowMs > trust.expiresAt)
}

/** The reason for which the channels of a chain cannot be read. */
export function asProblem({ name }: { readonly name: string }, error: unknown): RelayError {
  return error instanceof RelayError ? error : new ChainAwayError(name, messageOf(error))
}

export function lineOf({ message, code }: RelayError): string {
  return `${message}. See: bcos-ts explain ${code}`
}
