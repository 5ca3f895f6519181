/**
 * Commands that hide a token, and that buy and swap with hidden money.
 * @module
 */
import { to0x } from '@bcos-ts/common'
import {
  createBackedAsset,
  createHiddenTransferVerifier,
  hiddenAssetBacking,
  type HiddenDelivery,
  type HiddenOfferTerms,
  releaseHiddenOffer,
} from '@bcos-ts/privacy'
import { checkAuditor, offerExpiry, offerStateAt } from '@bcos-ts/privacy/internal'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import { functionCallOf } from '../contract-call.ts'
import { resultOutput } from '../native.ts'
import { fields, table } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'
import { abiOf, addressOf, ARGUMENTS, CONTRACT, FUNCTION } from './contracts.ts'
import { backingText, UNREADABLE } from './hidden-records.ts'
import {
  AMOUNT,
  ASSET,
  BLOCKS,
  blocksOf,
  contract,
  defaultAuditor,
  KEY_FILE,
  NEW_ASSET,
  payingWallet,
  publicKeyIn,
  readOnly,
  THEME,
  wallet,
  warnOfNoCommittee,
} from './hidden-shared.ts'
import { ACCOUNT, ACCOUNT_EXAMPLE } from './shared.ts'

const TOKEN: Parameter = {
  name: 'token',
  kind: 'name',
  help: 'address of an ERC-20 token, or coin',
}
const OFFER: Parameter = { name: 'offer', kind: 'hash', help: 'id of the offer' }
const MINUTES: Parameter = {
  name: 'minutes',
  kind: 'number',
  help: 'time until the offer expires, up to 29 days; you cannot take it back before',
}
const PRICE: readonly Parameter[] = [
  { name: 'priceAsset', kind: 'asset', help: 'the asset in which the receiver of the offer pays' },
  { name: 'price', kind: 'amount', help: 'number of its units' },
]
const DELIVERY: readonly Parameter[] = [
  CONTRACT,
  { name: 'contractAddress', kind: 'deployed', help: 'its address, or latest' },
  FUNCTION,
  { ...ARGUMENTS, help: 'arguments of the function without the first one, which is the offer' },
]
const TOKEN_EXAMPLE = `0x${'7a3e'.repeat(10)}`
const OFFER_EXAMPLE = `${ACCOUNT_EXAMPLE}${'5c'.repeat(12)}`
const SALE_EXAMPLE = `viewing.pem HiddenNftSale latest sell ${TOKEN_EXAMPLE} 1`

const amountIn = (args: Arguments, name = 'amount'): bigint => BigInt(args.get(name))

async function deliveryOf(session: Session, args: Arguments): Promise<HiddenDelivery> {
  const name = args.get('contract')
  const address = await addressOf(session, name, args.get('contractAddress'))
  const anyOffer = { text: OFFER_EXAMPLE, isQuoted: false, start: 0 }
  const { signature, values } = functionCallOf({
    abi: await abiOf(session, name, address),
    address,
    function: args.get('function'),
    values: { fitting: (counts) => [anyOffer, ...args.fitting(counts.map((count) => count - 1))] },
    errors: [],
  })
  return { contract: address, signature, values: values.slice(1) }
}

async function termsOf({ client, clock }: Session, args: Arguments): Promise<HiddenOfferTerms> {
  const { timestamp } = await client.getBlockHeaderByNumber(await client.getBlockNumber())
  const expiresAt = offerExpiry(
    { nowMs: clock.nowMs(), blockMs: Number(timestamp) },
    args.number('minutes'),
  )
  return { to: args.get('account'), amount: amountIn(args), expiresAt }
}

export const HIDDEN_SETTLEMENT_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'createBackedAsset',
    theme: THEME,
    summary: 'create a hidden asset whose units exist only for deposits of a token or the coin',
    parameters: [
      NEW_ASSET,
      TOKEN,
      { name: 'unit', kind: 'amount', help: 'smallest units of the token in one hidden unit' },
      {
        name: 'auditorKey',
        kind: 'name',
        help: 'public viewing key of an auditor, who can read all payments and recover balances (default: the required one)',
        isOptional: true,
      },
    ],
    details:
      'Needs the extension hidden_settlement, and the right to deploy. An asset has fewer than 2^64 units: for cents of a token with 18 decimals, the unit is 10000000000000000.',
    example: `createBackedAsset cny ${TOKEN_EXAMPLE} 1`,
    run: async (session, args) => {
      const auditor =
        args.optional('auditorKey') === undefined
          ? await defaultAuditor(session)
          : publicKeyIn(args, 'auditorKey')
      const init = { token: args.get('token'), unit: amountIn(args, 'unit'), auditor }
      await warnOfNoCommittee(session, true)
      return resultOutput(
        'createBackedAsset',
        await createBackedAsset(await contract(session), args.get('asset'), init),
      )
    },
  },
  {
    name: 'getHiddenAsset',
    theme: THEME,
    summary: 'show the issuer, the auditor, the supply and the reserve of an asset',
    parameters: [ASSET],
    example: 'getHiddenAsset cny',
    run: async (session, args) => {
      const [reader, asset] = [await readOnly(session), args.get('asset')]
      const outputs = ['address', 'bytes', 'uint256']
      const [issuer, auditor, supply] = await reader.read({
        signature: HiddenSignature.assetOf,
        values: [asset],
        outputs,
      })
      const backing = await hiddenAssetBacking(reader, asset)
      const { notice: warning } = await checkAuditor(reader, asset)
      return fields([
        [backing === undefined ? 'issuer' : 'vault', String(issuer)],
        [
          'auditor',
          auditor === to0x(createHiddenTransferVerifier().noAuditor) ? 'none' : String(auditor),
        ],
        ['supply', String(supply)],
        ...(backing === undefined ? [] : [['unit', String(backing.unit)] as const]),
        ['reserve', backingText(backing)],
        ...(warning === undefined ? [] : [['warning', warning] as const]),
      ])
    },
  },
  {
    name: 'depositHidden',
    theme: THEME,
    summary: 'exchange tokens for pending hidden units; everyone can see the amount',
    parameters: [ASSET, TOKEN, AMOUNT, KEY_FILE],
    example: `depositHidden cny ${TOKEN_EXAMPLE} 1000 viewing.pem`,
    run: async (session, args) =>
      resultOutput(
        'depositHidden',
        await (await wallet(session, args)).deposit(args.get('token'), amountIn(args)),
      ),
  },
  {
    name: 'offerHidden',
    theme: THEME,
    summary: 'lock a hidden amount, which an account gets only with one call of a contract',
    parameters: [ASSET, ACCOUNT, AMOUNT, MINUTES, KEY_FILE, ...DELIVERY],
    details:
      'The contract decides whether the account is paid. Use one that you have deployed, or whose source you have verified.',
    example: `offerHidden cny ${ACCOUNT_EXAMPLE} 950 60 ${SALE_EXAMPLE}`,
    run: async (session, args) => {
      const [buyer, delivery] = [await payingWallet(session, args), await deliveryOf(session, args)]
      const { id, result } = await buyer.offer({ ...(await termsOf(session, args)), delivery })
      return resultOutput('offerHidden', result, { offer: id })
    },
  },
  {
    name: 'takeHiddenOffer',
    theme: THEME,
    summary: 'deliver and get paid in one transaction, if the offer has these terms',
    parameters: [ASSET, OFFER, AMOUNT, KEY_FILE, ...DELIVERY],
    details: 'You sign this call of the contract, so check its source as the buyer does.',
    example: `takeHiddenOffer cny ${OFFER_EXAMPLE} 950 ${SALE_EXAMPLE}`,
    run: async (session, args) => {
      const sale = { amount: amountIn(args), delivery: await deliveryOf(session, args) }
      const seller = await wallet(session, args)
      const { receipt } = await seller.take(args.get('offer'), sale)
      // What the function returns is no code of a native contract.
      return resultOutput('takeHiddenOffer', { code: 0, message: 'success', receipt })
    },
  },
  {
    name: 'offerHiddenSwap',
    theme: THEME,
    summary: 'lock a hidden amount, which an account gets for a hidden price in another asset',
    parameters: [ASSET, ACCOUNT, AMOUNT, MINUTES, KEY_FILE, ...PRICE],
    example: `offerHiddenSwap cny ${ACCOUNT_EXAMPLE} 950 60 viewing.pem gold 2`,
    run: async (session, args) => {
      const price = { asset: args.get('priceAsset'), amount: amountIn(args, 'price') }
      const { id, result } = await (
        await payingWallet(session, args)
      ).offerSwap({ ...(await termsOf(session, args)), price })
      return resultOutput('offerHiddenSwap', result, { offer: id })
    },
  },
  {
    name: 'takeHiddenSwap',
    theme: THEME,
    summary: 'pay the price and get the amount in one transaction, if the offer has these terms',
    parameters: [
      ASSET,
      OFFER,
      AMOUNT,
      KEY_FILE,
      ...PRICE,
      {
        name: 'priceKeyFile',
        kind: 'file',
        help: 'your viewing key in that asset, if it is another one',
        isOptional: true,
      },
    ],
    example: `takeHiddenSwap cny ${OFFER_EXAMPLE} 950 viewing.pem gold 2`,
    run: async (session, args) => {
      const payer = await payingWallet(
        session,
        args,
        args.optional('priceKeyFile'),
        args.get('priceAsset'),
      )
      const terms = {
        amount: amountIn(args),
        price: { wallet: payer, amount: amountIn(args, 'price') },
      }
      return resultOutput(
        'takeHiddenSwap',
        await (await wallet(session, args)).takeSwap(args.get('offer'), terms),
      )
    },
  },
  {
    name: 'listHiddenOffers',
    theme: THEME,
    summary: 'list the offers that your account has made or got',
    parameters: [ASSET, KEY_FILE, ...BLOCKS],
    example: 'listHiddenOffers cny viewing.pem',
    run: async (session, args) => {
      const [own, range] = [await wallet(session, args), await blocksOf(session, args)]
      const offers = await session.whileShowing('reading the offers', () => own.offers(range))
      const rows = offers.map((one) => [
        one.id,
        offerStateAt(one, session.clock.nowMs()),
        String(one.amount ?? UNREADABLE),
        one.from,
        one.to,
        new Date(one.expiresAt).toJSON(),
        `${one.contract}.${one.call}`,
      ])
      return table(
        ['offer', 'state', 'amount', 'from', 'to', 'expires', 'delivery'],
        rows,
        'These blocks contain no offers.',
      )
    },
  },
  {
    name: 'releaseHiddenOffer',
    theme: THEME,
    summary: 'decline an offer, or free the money of one that is expired or void',
    parameters: [OFFER],
    example: `releaseHiddenOffer ${OFFER_EXAMPLE}`,
    run: async (session, args) =>
      resultOutput(
        'releaseHiddenOffer',
        await releaseHiddenOffer(await contract(session), args.get('offer')),
      ),
  },
]
