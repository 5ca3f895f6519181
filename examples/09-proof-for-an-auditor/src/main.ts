// A company proves a payment to an auditor. The auditor has no access to the chain, and knows only the hash of its genesis
// block.
import { equalBytes, fromHex, to0x } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { isIncluded, type SignedHeader, step, trustedBlock } from '@bcos-ts/light-client'
import { startDevNode } from '@bcos-ts/node'
import {
  decodeList,
  decodeReceipt,
  decodeTransaction,
  encodeReceipt,
  type MerkleLevel,
  type Receipt,
  type Transaction,
} from '@bcos-ts/protocol'
import { decodeAbi, encodeCall, selectorOf, signatureOf } from '@bcos-ts/protocol/abi'
import {
  accountOf,
  chainHeaderOf,
  chainReceiptOf,
  Client,
  DagTransfer,
  httpTransport,
  NativeAddress,
} from '@bcos-ts/sdk'

/** What the company gives to the auditor. */
interface Evidence {
  /** From the genesis block to the block after the payment. */
  readonly headers: readonly SignedHeader[]
  readonly block: number
  readonly index: number
  readonly transaction: Uint8Array
  readonly transactionProof: readonly MerkleLevel[]
  readonly receipt: Uint8Array
  readonly receiptProof: readonly MerkleLevel[]
}

const TRANSFER = {
  type: 'function',
  name: 'userTransfer',
  inputs: [
    { name: 'from', type: 'string' },
    { name: 'to', type: 'string' },
    { name: 'amount', type: 'uint256' },
  ],
} as const

async function collect(client: Client, hash: string, transaction: Uint8Array): Promise<Evidence> {
  const paid = await client.getTransactionByHashWithProof(hash)
  const done = await client.getTransactionReceiptByHashWithProof(hash)
  if (paid === undefined || done === undefined) throw new Error('the payment is in no block')
  const { blockNumber: block, transactionIndex: index } = done.receipt
  const headers: SignedHeader[] = []
  for (let number = 0; number <= block + 1; number++) {
    const view = await client.getBlockHeaderByNumber(number, true)
    headers.push({ header: chainHeaderOf(view), signatures: view.signatures ?? [] })
  }
  return {
    headers,
    block,
    index,
    transaction,
    transactionProof: paid.proof,
    receipt: encodeReceipt(chainReceiptOf(done.receipt)),
    receiptProof: done.proof,
  }
}

/** Runs at the auditor. */
function audit(evidence: Evidence, genesisHash: string): string {
  const suite = standardSuite
  const [genesis, ...headers] = evidence.headers
  if (genesis === undefined) return 'refused: there is no genesis block'
  const trusted = trustedBlock(genesis.header, suite)
  if (!equalBytes(trusted.hash, fromHex(genesisHash))) return 'refused: this is another chain'
  const { effects } = step(
    { config: { suite }, trusted },
    {
      type: 'headers',
      headers: headers.map(({ header }) => header),
      signatures: headers.at(-1)?.signatures ?? [],
    },
  )
  const final = effects.find(
    (effect) => effect.type === 'final' && effect.header.number === evidence.block,
  )
  if (final?.type !== 'final') return 'refused: the sealers have not signed this chain'
  const { index } = evidence
  const { transactionsRoot, receiptsRoot } = final.header
  const transaction = decodeTransaction(evidence.transaction, suite)
  const isProven =
    isIncluded(
      { index, hash: transaction.hash, proof: evidence.transactionProof, root: transactionsRoot },
      suite,
    ) &&
    isIncluded(
      {
        index,
        hash: suite.hash(evidence.receipt),
        proof: evidence.receiptProof,
        root: receiptsRoot,
      },
      suite,
    )
  if (!isProven) return 'refused: the payment is not in this block'
  return verdictOf(transaction, decodeReceipt(decodeList(evidence.receipt)), evidence.block)
}

/** A block also contains transactions that have failed, or that only look like a payment. */
function verdictOf({ to, data }: Transaction, { status, output }: Receipt, block: number): string {
  const selector = selectorOf(signatureOf(TRANSFER), standardSuite)
  const isTransfer = to === NativeAddress.dagTransfer && equalBytes(data.subarray(0, 4), selector)
  if (!isTransfer) return 'refused: this transaction is no payment'
  // A native contract refuses with a code in its output. The status is then 0 all the same.
  const isDone = status === 0 && equalBytes(output, new Uint8Array(32))
  if (!isDone) return 'refused: the payment has failed'
  const [payer, receiver, amount] = decodeAbi(TRANSFER.inputs, data.subarray(4)).map(String)
  // The contract reports success for this without looking at the balance.
  if (payer === receiver) return 'refused: this transaction is no payment'
  return `proven: ${payer} paid ${amount} to ${receiver} in block ${block}`
}

const node = await startDevNode()
const client = new Client({ transport: httpTransport({ url: node.url }) })
const account = accountOf(node.accounts[0]?.secretKey ?? new Uint8Array(32), standardSuite)
const genesisHash = await client.getBlockHashByNumber(0)

const bank = new DagTransfer({ client, account })
await bank.userAdd('mill', 500)
await bank.userAdd('farm', 1)
const data = encodeCall(TRANSFER, ['mill', 'farm', 120n], standardSuite)
const payment = await client.sign(account, { to: NativeAddress.dagTransfer, data })
await client.transactRaw(payment.raw)
const tooMuch = await client.sign(account, {
  to: NativeAddress.dagTransfer,
  data: encodeCall(TRANSFER, ['mill', 'farm', 5000n], standardSuite),
})
await client.transactRaw(tooMuch.raw)
// The next block proves that the group has committed these transactions.
await bank.userSave('mill', 1)
const evidence = await collect(client, to0x(payment.hash), payment.raw)
const ofTooMuch = await collect(client, to0x(tooMuch.hash), tooMuch.raw)
await node.stop()

console.log(audit(evidence, genesisHash))
console.log(audit(ofTooMuch, genesisHash))
console.log(audit({ ...evidence, index: 1 }, genesisHash))
console.log(audit(evidence, `0x${'12'.repeat(32)}`))
