import { bareHex } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import { parseAbi } from '@bcos-ts/protocol/abi'
import type { Abi, AnyAbi } from '@bcos-ts/protocol/internal/abi'
import { Contract } from '../contract/contract.ts'
import { NoRemoteAccountError, UnknownAddressError } from '../errors.ts'
import { Cns } from '../services/cns.ts'
import type { NativeUser } from '../services/native-contract.ts'
import type { NamedChain } from './chain-settings.ts'
import { RemoteContract } from './remote-contract.ts'

/** Where an address leads. */
export interface ContractPlace extends NativeUser {
  readonly chain: NamedChain
  /** The contract's address: 40 digits. */
  readonly address: Address
  /** The ABI that is registered with the name of the contract; `undefined` for an address of digits. */
  readonly abi: Abi | undefined
}

const PARTS = /^([\w-]+)\.(\d{1,5})\.([^\s/]+)$/
const DIGITS = /^(?:0x)?[0-9a-f]{40}$/i
/** Matches the addresses of native contracts, which exist although they have no code. */
const NATIVE = /^(?:0x)?0{36}/i

/** Whether a text has the form `chain.group.contract`. */
export function isChainAddress(text: string): boolean {
  return PARTS.test(text)
}

/**
 * Contracts of several chains by one kind of address: `chain.group.contract`, such as `shop.1.Orders`. The contract is an
 * address, or a name of the chain's name service (CNS) with or without a version: `shop.1.Orders:1.0`.
 *
 * @example
 * ```ts
 * const settings = JSON.parse(readFileSync('relay.json', 'utf8'))
 * const chains = new Chains(await openChains(settings, (file) => readFileSync(file, 'utf8')))
 * const orders = await chains.contract('shop.1.Orders')
 * await orders.send('order', 5)
 * ```
 */
export class Chains {
  readonly all: readonly NamedChain[]

  constructor(all: readonly NamedChain[]) {
    this.all = all
  }

  /**
   * A contract, for calls and transactions with the account of its chain. An address of digits needs an ABI. Throws
   * `SDK_UNKNOWN_ADDRESS`.
   */
  async contract<const TAbi extends AnyAbi = Abi>(
    address: string,
    abi?: TAbi,
  ): Promise<Contract<TAbi>> {
    const place = await this.locate(address)
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a registered ABI is an Abi, the default
    const known = abiFor(address, abi ?? place.abi) as TAbi
    return new Contract(place.address, { ...place, abi: known })
  }

  /**
   * A contract that the chain `from` calls through the messenger, which needs a running relay. No account of the other
   * chain is involved: the contract sees the `RemoteAccount` of the chain `from` as the sender. Throws
   * `SDK_UNKNOWN_ADDRESS`, `SDK_NO_REMOTE_ACCOUNT`.
   */
  async contractFrom(from: string, address: string, abi?: AnyAbi): Promise<RemoteContract> {
    const source = this.#chain(from, from)
    const place = await this.locate(address)
    const { name, client } = place.chain
    const remoteAccount = source.remoteAccounts?.[name]
    if (remoteAccount === undefined || place.client.groupId !== client.groupId) {
      throw new NoRemoteAccountError(from, `${name}.${place.client.groupId}`)
    }
    const known = abiFor(address, abi ?? place.abi)
    return new RemoteContract({ source, remoteAccount, target: { ...place, abi: known } })
  }

  /** Finds the chain, the group and the contract of an address. Throws `SDK_UNKNOWN_ADDRESS`. */
  async locate(address: string): Promise<ContractPlace> {
    const [, name, group, contract = ''] = PARTS.exec(address) ?? []
    if (name === undefined) {
      throw new UnknownAddressError(address, 'write chain.group.contract, such as shop.1.Orders')
    }
    const chain = this.#chain(name, address)
    const { account } = chain
    const groups = await chain.client.node.getGroupList()
    if (!groups.includes(Number(group))) {
      const known = groups.join(', ') || '(none)'
      throw new UnknownAddressError(address, `the node of ${name} has the groups ${known}`)
    }
    const client = chain.client.group(Number(group))
    if (DIGITS.test(contract)) {
      if (!NATIVE.test(contract) && (await client.getCode(contract)).length === 0) {
        throw new UnknownAddressError(address, `there is no contract at this address of the group`)
      }
      return { chain, client, account, address: bareHex(contract), abi: undefined }
    }
    const found = await registered({ client, account }, address, contract)
    return { chain, client, account, ...found }
  }

  /** Closes the connections to all chains. */
  async close(): Promise<void> {
    await Promise.all(this.all.map(({ client }) => client.close()))
  }

  #chain(name: string, address: string): NamedChain {
    const found = this.all.find((chain) => chain.name === name)
    if (found !== undefined) return found
    const known = this.all.map((chain) => chain.name).join(', ') || '(none)'
    throw new UnknownAddressError(address, `there is no chain ${name}; the settings have ${known}`)
  }
}

/** The contract of `NAME:VERSION`, or the one that was registered last for `NAME`. */
async function registered(
  user: NativeUser,
  address: string,
  nameAndVersion: string,
): Promise<Pick<ContractPlace, 'address' | 'abi'>> {
  const [name = '', version] = nameAndVersion.split(':')
  const entries = await new Cns(user).selectByName(name)
  const found = entries.findLast((entry) => version === undefined || entry.version === version)
  if (found !== undefined) return { address: bareHex(found.address), abi: parseAbi(found.abi) }
  throw new UnknownAddressError(
    address,
    entries.length === 0
      ? `the name ${name} is not registered in this group; registerCNS of the console registers it`
      : `${name} has the versions ${entries.map((entry) => entry.version).join(', ')}`,
  )
}

function abiFor(address: string, abi: AnyAbi | undefined): AnyAbi {
  if (abi !== undefined) return abi
  throw new UnknownAddressError(address, 'an address of digits needs the ABI of the contract')
}
