/**
 * The methods that sign with the accounts of the chain, and those that send.
 * @module
 */
import { concatBytes, to0x, utf8 } from '@bcos-ts/common'
import type { Address, CryptoSuite, KeyPair } from '@bcos-ts/protocol'
import { isSkipped } from '@bcos-ts/protocol/internal/ethereum'
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/internal/json'
import type { OwnEthereumMethod } from '@bcos-ts/rpc/internal'
import {
  failureOf,
  optional,
  readAddress,
  readBytes,
  readCall,
  readHash,
  readObject,
  readQuantity,
  refused,
  unexpected,
} from '@bcos-ts/rpc/internal/ethereum'
import { EVERYBODY, signatureNaming } from './accounts.ts'
import { encodeTransaction, type Unsigned } from './encode-transaction.ts'
import type { Miner } from './miner.ts'
import { typedDataDigest } from './typed-data.ts'

type Given = JsonValue | undefined
type BuiltIn = Parameters<OwnEthereumMethod>[1]

export interface Wallet {
  readonly suite: CryptoSuite
  readonly keys: ReadonlyMap<Address, KeyPair>
  readonly impersonated: ReadonlySet<Address>
  readonly miner: Miner
}

function keysOf({ keys }: Wallet, account: Address): KeyPair {
  const found = keys.get(account)
  if (found !== undefined) return found
  throw refused(
    `unknown account 0x${account}: use one of eth_accounts, or hardhat_impersonateAccount for transactions`,
  )
}

function signDigest(wallet: Wallet, account: Given, digest: Uint8Array): string {
  const signature = wallet.suite.sign(digest, keysOf(wallet, readAddress(account, 'address')))
  return to0x(concatBytes(signature.subarray(0, 64), Uint8Array.of(27 + (signature[64] ?? 0))))
}

/** EIP-191. */
function signMessage(wallet: Wallet, account: Given, given: Given): string {
  const isText = typeof given === 'string' && !given.startsWith('0x')
  const message = isText ? utf8(given) : readBytes(given, 'message')
  const prefix = utf8(`\u0019Ethereum Signed Message:\n${message.length}`)
  return signDigest(wallet, account, wallet.suite.hash(concatBytes(prefix, message)))
}

/** The type follows from the fields. A given one chooses only between 0, 1 and 2. */
function typeOf(request: JsonObject): Unsigned['type'] {
  const has = (key: string): boolean => (request[key] ?? null) !== null
  const asked = optional(readQuantity, request['type'], 'type')
  if (asked === 3n || (asked ?? 0n) > 4n) throw unexpected(request['type'], 'type', '0, 1, 2 or 4')
  if (has('authorizationList') || asked === 4n) return 4
  if (asked === undefined ? !has('gasPrice') : asked === 2n) return 2
  return has('accessList') || asked === 1n ? 1 : 0
}

/** Fills in what is missing, and signs. */
async function signed(wallet: Wallet, given: Given, builtIn: BuiltIn): Promise<string> {
  const request = readObject(given, 'transaction')
  const from = readAddress(request['from'], 'from')
  const isImpersonated = wallet.impersonated.has(from) || wallet.impersonated.has(EVERYBODY)
  const keys = isImpersonated ? wallet.keys.get(from) : keysOf(wallet, from)
  const call = readCall(request)
  const valueOf = async (key: string, method: string, ...params: readonly JsonValue[]) =>
    readQuantity(request[key] ?? (await builtIn(method, params)), key)
  const { maxPriorityFeePerGas = 0n, accessList = [], authorizations = [] } = call
  const fields: Unsigned = {
    ...call,
    type: typeOf(request),
    chainId: await valueOf('chainId', 'eth_chainId'),
    nonce: await valueOf('nonce', 'eth_getTransactionCount', `0x${from}`, 'pending'),
    gas: await valueOf('gas', 'eth_estimateGas', request),
    maxFeePerGas:
      call.maxFeePerGas ?? (await valueOf('gasPrice', 'eth_gasPrice')) + maxPriorityFeePerGas,
    maxPriorityFeePerGas,
    accessList,
    authorizations,
  }
  const { suite } = wallet
  return to0x(
    encodeTransaction(fields, (message) =>
      keys === undefined ? signatureNaming(from) : suite.sign(suite.hash(message), keys),
    ),
  )
}

/** Sends, and makes the block. Returns the hash, and the receipt unless the transaction waits. */
async function send({ miner }: Wallet, raw: Given, builtIn: BuiltIn) {
  const hash = await builtIn('eth_sendRawTransaction', [raw])
  const digits = readHash(hash, 'hash')
  for (const { transactions, receipts } of await miner.mineWaiting()) {
    const at = transactions.findIndex(({ hashText }) => hashText === digits)
    const [transaction, receipt] = [transactions[at], receipts[at]]
    if (transaction === undefined || receipt === undefined) continue
    if (isSkipped(transaction, receipt)) throw failureOf(receipt)
    return { hash, receipt }
  }
  return { hash, receipt: undefined }
}

export function walletMethods(wallet: Wallet): Readonly<Record<string, OwnEthereumMethod>> {
  const accounts = (): JsonValue => [...wallet.keys.keys()].map((address) => `0x${address}`)
  return {
    eth_accounts: accounts,
    eth_requestAccounts: accounts,
    eth_sign: ([account, message]) => signMessage(wallet, account, message),
    personal_sign: ([message, account]) => signMessage(wallet, account, message),
    eth_signTypedData_v4: ([account, data]) => signDigest(wallet, account, typedDataDigest(data)),
    eth_signTransaction: ([request], builtIn) => signed(wallet, request, builtIn),
    eth_sendRawTransaction: async ([raw], builtIn) => (await send(wallet, raw, builtIn)).hash,
    eth_sendTransaction: async ([request], builtIn) => {
      const { hash, receipt } = await send(wallet, await signed(wallet, request, builtIn), builtIn)
      if (receipt === undefined || receipt.status === 0) return hash
      // Hardhat's matchers expect an error with data for every failure. The transaction stays in its block.
      throw Object.assign(failureOf(receipt), { data: to0x(receipt.output) })
    },
  }
}
