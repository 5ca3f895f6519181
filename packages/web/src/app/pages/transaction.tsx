import { bytesToBigInt, isBcosError, to0x } from '@bcos-ts/common'
import { resultCodeMessage } from '@bcos-ts/protocol'
import { HEARTBEAT_ADDRESS } from '@bcos-ts/protocol/ethereum'
import { decodeInput, type MinedTransaction, type TransactionReceipt } from '@bcos-ts/sdk'
import { EventTable, orNothing } from '../parts/events.tsx'
import { EvidenceButton } from '../parts/evidence-button.tsx'
import { Facts, Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { AddressLink, BlockLink, Copyable } from '../parts/references.tsx'
import { StatusBadge } from '../parts/status.tsx'
import { TransactionWayPanel } from '../parts/transaction-way.tsx'
import type { PageProps } from '../shell/page-props.ts'
import { type Chain, useChain } from '../state/chain.ts'
import { contractAt, type KnownContract, valueText } from '../state/contracts.ts'
import { useFormats, useText } from '../state/language.ts'
import { linkTo } from '../state/route.ts'
import { useAnswer } from '../state/use-answer.ts'

const NO_CONTRACT = `0x${'0'.repeat(40)}`
const SHOWN_MAX = 4000
const NATIVE = /^0x0{36}[0-9a-f]{4}$/
const WORD = 32

interface Found {
  readonly transaction: MinedTransaction
  readonly receipt: TransactionReceipt
  readonly contract: KnownContract | undefined
  readonly failure: string | undefined
}

export function TransactionPage({ args: [hash = ''] }: PageProps) {
  const t = useText()
  const chain = useChain()
  const { height } = chain
  const found = useAnswer(() => loadTransaction(chain, hash), [hash])
  // One that is not in a block yet may be in the next.
  const isMissing = found.value === undefined && found.error === undefined && !found.isLoading
  const again = useAnswer(
    () => (isMissing ? loadTransaction(chain, hash) : Promise.resolve(undefined)),
    [height],
  )
  const value = found.value ?? again.value
  return (
    <>
      <PageTitle title={t('transaction')} />
      {value === undefined && isMissing && <p class="empty">{t('noTransaction')}</p>}
      {value === undefined && !isMissing && <Loading error={found.error} />}
      {value !== undefined && <Details {...value} />}
    </>
  )
}

async function loadTransaction(chain: Chain, hash: string): Promise<Found | undefined> {
  const { client } = chain
  const [transaction, receipt] = await Promise.all([
    client.getTransactionByHash(hash),
    client.getTransactionReceipt(hash),
  ])
  if (transaction === undefined || receipt === undefined) return undefined
  const contract = contractAt(chain, receipt.to)
  return { transaction, receipt, contract, failure: await failureOf(chain, receipt, contract) }
}

/** The message of the contract, or the meaning of the status. */
async function failureOf(
  { client }: Chain,
  receipt: TransactionReceipt,
  contract: KnownContract | undefined,
): Promise<string | undefined> {
  try {
    await client.requireSuccess(receipt, contract?.abi)
    return undefined
  } catch (error) {
    if (!isBcosError(error, 'SDK_TRANSACTION_FAILED')) throw error
    return String(error.details['reason'])
  }
}

function Details({ transaction, receipt, contract, failure }: Found) {
  const t = useText()
  const { number } = useFormats()
  const isCreation = receipt.contractAddress !== NO_CONTRACT
  const { value, input, raw } = transaction
  const isHeartbeat =
    receipt.to === `0x${HEARTBEAT_ADDRESS}` && receipt.status === 0 && raw === undefined
  return (
    <>
      {failure !== undefined && (
        <p class="notice bad">
          {t('failedBecause')} <bdi>{failure}</bdi>
        </p>
      )}
      <Panel title={t('result')}>
        <Facts
          facts={[
            [t('result'), <StatusBadge key="status" status={receipt.status} />],
            [t('hash'), <Copyable key="hash" text={transaction.hash} />],
            [t('block'), <BlockLink key="block" number={receipt.blockNumber} />],
            [t('from'), <AddressLink key="from" address={transaction.from} />],
            [
              isCreation ? t('createdContract') : t('to'),
              <AddressLink key="to" address={isCreation ? receipt.contractAddress : receipt.to} />,
            ],
            [t('contractName'), isHeartbeat ? t('heartbeat') : contract?.name],
            [t('sentValue'), value > 0n ? `${value} wei` : undefined],
            [t('ethereumNonce'), raw && String(transaction.nonce)],
            [t('gasUsed'), number(receipt.gasUsed)],
          ]}
        />
      </Panel>
      {!isCreation && input.length > 0 && (
        <Input input={input} to={receipt.to} contract={contract} />
      )}
      {receipt.logs.length > 0 && (
        <Panel title={t('events')}>
          <EventTable logs={receipt.logs} />
        </Panel>
      )}
      {receipt.output.length > 0 && (
        <Panel title={t('output')}>
          <Output receipt={receipt} />
        </Panel>
      )}
      <EvidenceButton hash={transaction.hash} to={receipt.to} />
      <TransactionWayPanel hash={transaction.hash} />
    </>
  )
}

/** Contracts of every chain answer with a code, which is negative for a refusal. */
function Output({ receipt: { to, output } }: { readonly receipt: TransactionReceipt }) {
  if (!NATIVE.test(to) || output.length !== WORD) return <Bytes bytes={output} />
  const code = Number(BigInt.asIntN(32, bytesToBigInt(output)))
  return (
    <p class={`notice ${code < 0 ? 'bad' : 'good'}`}>
      {code}
      {code < 0 && `: ${resultCodeMessage(code)}`}
    </p>
  )
}

function Bytes({ bytes }: { readonly bytes: Uint8Array }) {
  const text = to0x(bytes.subarray(0, SHOWN_MAX))
  return <p class="code long">{bytes.length > SHOWN_MAX ? `${text}…` : text}</p>
}

/** The called function with its arguments. */
function Input(props: {
  readonly input: Uint8Array
  readonly to: string
  readonly contract: KnownContract | undefined
}) {
  const { input, to, contract } = props
  const t = useText()
  const { suite, groupId } = useChain()
  const call = contract && orNothing(() => decodeInput(contract.abi, input, suite))
  if (call === undefined) {
    return (
      <Panel title={t('input')}>
        <Bytes bytes={input} />
        <p>
          <a href={linkTo(groupId, 'contract', to)}>{t('addAbi')}</a>
        </p>
      </Panel>
    )
  }
  return (
    <Panel title={t('input')}>
      <p class="code long">{call.signature}</p>
      <Facts
        facts={Object.entries(call.args).map(([name, value]) => [
          name,
          <bdi key={name} class="code long">
            {valueText(value)}
          </bdi>,
        ])}
      />
    </Panel>
  )
}
