/** A group with hidden settlement that is mined by hand, and the clients of its accounts. */
import { bareHex, BcosError, concatBytes, to0x, toHex } from '@bcos-ts/common/internal'
import {
  type Call,
  ClosedChain,
  type ClosedChainInit,
  type Party,
} from '@bcos-ts/fixtures/node/closed-chain'
import {
  createHiddenAsset,
  createViewingKey,
  type DisclosedPayment,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  HiddenWallet,
  issueHiddenAsset,
  publicViewingKey,
  verifyHiddenDisclosure,
} from '@bcos-ts/privacy'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import {
  ENABLE_EXTENSION,
  encodeExtensionProposal,
  extensionDigest,
  type ExtensionName,
  GROUP_MEMBERS_ADDRESS,
  type Receipt,
  withHiddenTransfers,
} from '@bcos-ts/protocol/internal'

export const REGULATOR_KEY: Uint8Array = createViewingKey()
export const REGULATOR: Uint8Array = publicViewingKey(REGULATOR_KEY)

interface Sent extends Pick<Receipt, 'logs' | 'output' | 'contractAddress'> {
  readonly to: string
  readonly input: Uint8Array
  readonly blockNumber: number
}

export class HiddenGroup {
  readonly chain: ClosedChain
  readonly #sealers: readonly Party[]
  readonly #sent: Sent[] = []

  private constructor(chain: ClosedChain, sealers: readonly Party[]) {
    this.chain = chain
    this.#sealers = sealers
  }

  /** By default the group has the extension `ownership`. */
  static async open(init: ClosedChainInit): Promise<HiddenGroup> {
    const rules = withHiddenTransfers()
    const all = { rules, hasHiddenSettlement: true, extensions: ['ownership' as const], ...init }
    return new HiddenGroup(await ClosedChain.open(all), init.sealers)
  }

  adoptOwnership(...committee: readonly Party[]): Promise<void> {
    return this.adopt('ownership', ...committee)
  }

  async adopt(name: ExtensionName, ...committee: readonly Party[]): Promise<void> {
    const { suite, chain } = this.chain
    const proposal = { name, value: '1', firstBlock: 1, lastBlock: 400 } as const
    const digest = extensionDigest(toHex(chain.store.genesisHash()), proposal, suite)
    const signers = [
      ...this.#sealers.map((one) => one.nodeKeys),
      ...committee.map((one) => one.keys),
    ]
    const signatures = concatBytes(...signers.map((keys) => suite.sign(digest, keys)))
    const text = encodeExtensionProposal(proposal)
    await this.send(this.#sealers[0]!, [GROUP_MEMBERS_ADDRESS, ENABLE_EXTENSION, text, signatures])
  }

  /** Throws the reason of a failure. */
  async send(by: Party, call: Call): Promise<Sent> {
    const [receipt] = await this.chain.mine([this.chain.transaction(by, call)])
    if (receipt?.status !== 0)
      throw new BcosError('SDK_TRANSACTION_FAILED', String(this.chain.resultOf(receipt!)), {
        details: {},
      })
    const blockNumber = this.chain.chain.store.head().number
    const sent = { ...receipt, to: call[0] ?? '', input: this.chain.dataOf(call), blockNumber }
    this.#sent.push(sent)
    return sent
  }

  client(by: Party, to: string = HIDDEN_ASSET_ADDRESS): HiddenAssetContract<Sent> {
    return {
      account: by,
      at: (other) => this.client(by, bareHex(other)),
      write: ({ signature, values }) => this.send(by, [to, signature, ...values]),
      deploy: (codeFor) => this.send(by, [undefined, codeFor(this.chain.suite.name)]),
      read: async ({ signature, values, outputs }) => {
        const data = this.chain.dataOf([to, signature, ...values])
        const result = this.chain.chain.executor.call({ from: by.address, to, value: 0n, data })
        if (result.status !== 0) throw new Error(String(this.chain.resultOf(result)))
        return decodeAbi(outputs, result.output)
      },
      transactionsIn: async (block) =>
        this.#sent.flatMap((one) => (one.blockNumber === block ? { ...one, result: one } : [])),
    }
  }

  /** The viewing key of an account is its signing key. */
  wallet(by: Party, asset = 'cny', auditor?: Uint8Array): HiddenWallet<Sent> {
    return new HiddenWallet({
      contract: this.client(by),
      asset,
      viewingKey: by.keys.secretKey,
      auditor,
    })
  }

  /** Creates an asset in which each owner has 100 available. */
  async fund(issuer: Party, asset: string, ...owners: readonly Party[]): Promise<void> {
    await createHiddenAsset(this.client(issuer), asset, REGULATOR)
    for (const owner of owners) {
      await this.wallet(owner, asset).open()
      await issueHiddenAsset(this.client(issuer), asset, { to: owner.address, amount: 100n })
      await this.wallet(owner, asset).collect()
    }
  }

  verify({ disclosure, result }: DisclosedPayment<Sent>, allowsLimit = false) {
    const events = result.logs.map(({ address, topics, data }) => ({
      contract: address,
      topics: topics.map((one) => to0x(one)),
      data: to0x(data),
    }))
    const { to: contract, input, output } = result
    const summary = { contract, status: 0, input: to0x(input), output: to0x(output), events }
    const proven = { summary, suite: this.chain.suite, isAtomic: contract === HIDDEN_ASSET_ADDRESS }
    return verifyHiddenDisclosure(disclosure, proven, { allowsLimit })
  }
}
