import { bareHex, isBcosError } from '@bcos-ts/common/internal'
import { errorCodeOf, outcomeOf, resultCodeMessage } from '@bcos-ts/protocol/internal'
import { decodeDescription } from '@bcos-ts/protocol/internal/abi'
import { HEARTBEAT_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import type { AnyAbi, Client, TransactionReceipt } from '@bcos-ts/sdk'
import { useMemo } from 'preact/hooks'
import { useChain } from '../../state/chain.ts'
import { useContract } from '../../state/contracts.ts'
import { useFormats, useText } from '../../state/language.ts'
import { type FoundTransaction, NO_ADDRESS, targetOf } from '../../state/transaction.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { Facts, Panel } from '../layout.tsx'
import { AddressLink, BlockLink, Copyable } from '../references.tsx'
import { StatusBadge } from '../status.tsx'

/** The outcome of a transaction, its time and its parties. */
export function Summary({ transaction, receipt, timeMs }: FoundTransaction) {
  const t = useText()
  const { number, time } = useFormats()
  const { value, raw, extraData } = transaction
  const isCreation = receipt.contractAddress !== NO_ADDRESS
  const to = targetOf(receipt)
  const isHeartbeat = to === `0x${HEARTBEAT_ADDRESS}` && receipt.status === 0 && raw === undefined
  const published = useMemo(() => decodeDescription(extraData), [extraData])
  const date = new Date(timeMs)
  return (
    <>
      <Failure receipt={receipt} />
      <Panel title={t('result')}>
        <Facts
          facts={[
            [t('state'), <StatusBadge receipt={receipt} />],
            [
              t('time'),
              <time dateTime={date.toJSON()} title={date.toJSON()}>
                {time(timeMs)}
              </time>,
            ],
            [t('hash'), <Copyable text={transaction.hash} />],
            [t('block'), <BlockLink number={receipt.blockNumber} />],
            [t('from'), <AddressLink address={transaction.from} />],
            [
              t(isCreation ? 'createdContract' : 'to'),
              to !== NO_ADDRESS && <AddressLink address={to} />,
            ],
            [t('transactionPurpose'), isHeartbeat && t('heartbeat')],
            [
              t('publishes'),
              published && (
                <bdi>
                  {t(published.source === undefined ? 'publishesAbi' : 'publishesSource', {
                    name: published.name,
                  })}
                </bdi>
              ),
            ],
            [t('sentValue'), value > 0n && `${number(value)} wei`],
            [t('gasUsed'), number(receipt.gasUsed)],
          ]}
        />
      </Panel>
    </>
  )
}

function Failure({ receipt }: { readonly receipt: TransactionReceipt }) {
  const t = useText()
  const { client } = useChain()
  const abi = useContract(receipt.to)?.abi
  const { value: failure } = useAnswer(() => failureOf(client, receipt, abi), [abi])
  const to = bareHex(receipt.to)
  const code = errorCodeOf(to, receipt.output)
  if (code !== undefined && receipt.status === 0) {
    const isRefused = outcomeOf(to, receipt) === 'refused'
    return (
      <p class={`notice ${isRefused ? 'bad' : 'plain'}`}>
        {isRefused && `${t('refusedBecause')} `}
        <CodeMeaning code={code} />
      </p>
    )
  }
  if (failure === undefined) return null
  return (
    <p class="notice bad">
      {t('failedBecause')} <bdi>{failure}</bdi>
    </p>
  )
}

const CODE_TEXTS = new Map([
  [-50_000, 'codeNoPermission'],
  [-50_001, 'codeTableExists'],
  [-52_002, 'codeNoCommitteeMember'],
  [-54_000, 'codeVoteCounted'],
  [-54_001, 'codeVoteRepeated'],
] as const)

/** Shows a result code with its meaning. Frequent codes have a translation. */
function CodeMeaning({ code }: { readonly code: number }) {
  const t = useText()
  const name = [...CODE_TEXTS].find(([known]) => known === code)?.[1]
  return (
    <span lang={name === undefined ? 'en' : undefined}>
      {name === undefined ? resultCodeMessage(code) : t(name)} ({code})
    </span>
  )
}

/** The message of the contract, or the meaning of the status. */
async function failureOf(
  client: Client,
  receipt: TransactionReceipt,
  abi: AnyAbi | undefined,
): Promise<string | undefined> {
  try {
    await client.requireSuccess(receipt, abi)
    return undefined
  } catch (error) {
    if (isBcosError(error, 'SDK_TRANSACTION_FAILED')) return String(error.details['reason'])
    // A published ABI can be invalid.
    if (abi === undefined) throw error
    return failureOf(client, receipt, undefined)
  }
}
