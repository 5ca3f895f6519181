/**
 * Performs an act in the worker that has the viewing key.
 * @module
 */
import { fromHex, isBcosError, textOfFile, to0x } from '@bcos-ts/common'
import {
  answerHiddenRecovery,
  createAuditorChange,
  createBackedAsset,
  hiddenAssetBacking,
  type HiddenAssetContract,
  HiddenWallet,
  publicViewingKey,
  releaseHiddenOffer,
  requiredHiddenAuditors,
  replaceHiddenAuditor,
} from '@bcos-ts/privacy'
import { checkAuditor, offerExpiry } from '@bcos-ts/privacy/internal'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import type { Act, ActField, ActOrder, ActResult } from './acts.ts'

/** The acts that show an amount to an auditor. */
const PAYING: ReadonlySet<Act> = new Set(['pay', 'offer', 'offerSwap', 'takeSwap'])

/** Performs an act on a hidden asset. The result of a write is the hash of its transaction. `keyIn` opens a further key file. */
export async function perform(
  contract: HiddenAssetContract<string>,
  order: ActOrder,
  viewingKey: Uint8Array,
  keyIn: (file: Uint8Array) => Uint8Array,
): Promise<ActResult> {
  const { act, asset, time, texts, file = new Uint8Array() } = order
  const text = (field: ActField): string => texts[field] ?? ''
  const number = (field: ActField): bigint => BigInt(text(field).replaceAll(',', ''))
  const paidAsset = act === 'takeSwap' ? text('priceAsset') : asset
  const { auditor: key, ...warning } =
    PAYING.has(act) || act === 'show' ? await checkAuditor(contract, paidAsset) : {}
  if (PAYING.has(act) && warning.notice !== undefined && warning.notice !== order.seenNotice)
    return { ...warning, isStopped: true }
  const auditor = key === undefined ? undefined : fromHex(key)
  const wallet = new HiddenWallet({
    contract,
    asset,
    viewingKey,
    ...(paidAsset === asset && { auditor }),
  })
  const [to, amount] = [text('account'), number('amount')]
  const terms = () => ({ to, amount, expiresAt: offerExpiry(time, Number(number('minutes'))) })
  const price = { asset: text('priceAsset'), amount: number('price') }
  const delivery = {
    contract: text('sale'),
    signature: `sell(bytes32,${text('goods').startsWith('0x') ? 'address,uint256' : 'string,string'})`,
    values: [text('goods'), text('item')],
  }
  const acts: Readonly<Record<Act, () => Promise<ActResult | string>>> = {
    show: async () => ({
      account: {
        balance: await wallet.balance(),
        backing: await hiddenAssetBacking(contract, asset),
        offers: await wallet.offers().catch(noneWithoutExtension),
        history: await wallet.history(),
      },
    }),
    open: () => wallet.open(),
    deposit: () => wallet.deposit(text('token'), amount),
    collect: () => wallet.collect(),
    pay: () => wallet.pay(to, amount),
    withdraw: () => wallet.withdraw(amount),
    offer: async () => ({ text: (await wallet.offer({ ...terms(), delivery })).id }),
    take: () => wallet.take(text('offer'), { amount, delivery }),
    offerSwap: async () => ({ text: (await wallet.offerSwap({ ...terms(), price })).id }),
    takeSwap: () => {
      const payer = new HiddenWallet({
        contract,
        asset: price.asset,
        viewingKey: keyIn(file),
        auditor,
      })
      return wallet.takeSwap(text('offer'), { amount, price: { ...price, wallet: payer } })
    },
    release: () => releaseHiddenOffer(contract, text('offer')),
    disclose: () => disclose(contract, wallet, asset, Number(number('record'))),
    create: async () =>
      createBackedAsset(contract, asset, {
        token: text('token'),
        unit: number('unit'),
        auditor: await auditorOf(contract, text('auditorKey')),
      }),
    ...keyActs(contract, order, viewingKey, keyIn),
  }
  const result = await acts[act]()
  return { ...warning, ...(typeof result !== 'string' && result) }
}

async function disclose(
  contract: HiddenAssetContract<string>,
  wallet: HiddenWallet<string>,
  asset: string,
  record: number,
): Promise<ActResult> {
  const disclosed = await wallet.disclose(record)
  const call = {
    signature: 'holderCount(string)',
    values: [asset],
    outputs: ['uint256', 'uint256'],
  }
  const latest = await wallet.history({ fromBlock: Number((await contract.read(call))[1]) })
  // Evidence is final only with a later block, so a call that changes nothing is sent to cause one.
  if (disclosed.disclosure.event === undefined || latest.some(({ index }) => index === record))
    await contract.write({ signature: HiddenSignature.versionOf, values: [asset] })
  return { disclosed }
}

/** The auditor's public key: the given one, or, if `key` is empty, the one that the group requires, if any. */
async function auditorOf(contract: HiddenAssetContract<string>, key: string): Promise<Uint8Array> {
  const required = key === '' ? await requiredHiddenAuditors(contract) : undefined
  return required?.[0] ?? fromHex(key)
}

function keyActs(
  contract: HiddenAssetContract<string>,
  { asset, texts, file = new Uint8Array() }: ActOrder,
  viewingKey: Uint8Array,
  keyIn: (file: Uint8Array) => Uint8Array,
) {
  const { account: owner = '', publicKey = '' } = texts
  const wallet = new HiddenWallet({ contract, asset, viewingKey })
  const bytesInFile = (): Uint8Array => fromHex(textOfFile(file).replaceAll(/\s/g, ''))
  return {
    replaceKey: () => wallet.replaceKey(keyIn(file)),
    requestRecovery: async () => {
      await wallet.requestRecovery()
      return { text: to0x(publicViewingKey(viewingKey)) }
    },
    recover: () => wallet.recover(bytesInFile()),
    cancel: () => wallet.cancelKeyChange(),
    answer: async () => {
      const request = { asset, owner, newKey: fromHex(publicKey), viewingKey }
      return { answer: to0x(await answerHiddenRecovery(contract, request)) }
    },
    showKey: async () => ({ text: to0x(publicViewingKey(viewingKey)) }),
    changeAuditor: async () => {
      const keys = { asset, oldKey: viewingKey, viewingKey: keyIn(file) }
      return { answer: to0x(await createAuditorChange(contract, keys)) }
    },
    replaceAuditor: () => replaceHiddenAuditor(contract, asset, bytesInFile()),
  }
}

function noneWithoutExtension(error: unknown): readonly never[] {
  if (isBcosError(error, 'PRIVACY_REFUSED')) return []
  throw error
}
