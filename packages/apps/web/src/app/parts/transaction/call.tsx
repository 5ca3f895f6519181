/**
 * The input and the output of a transaction.
 * @module
 */
import { signatureOf } from '@bcos-ts/protocol/abi'
import { useChain } from '../../state/chain.ts'
import { useContract } from '../../state/contracts.ts'
import { decodeCall, decodeValues } from '../../state/decoding.ts'
import { useText } from '../../state/language.ts'
import { type FoundTransaction, NO_ADDRESS } from '../../state/transaction.ts'
import { AbiOrigin } from '../contract/origin.tsx'
import { Panel } from '../layout.tsx'
import { PageLink } from '../references.tsx'
import { Bytes, ValueList } from '../values.tsx'

function useCall({ transaction: { input }, receipt: { to } }: FoundTransaction) {
  const { suite } = useChain()
  const contract = useContract(to)
  return { contract, call: to === NO_ADDRESS ? undefined : decodeCall(contract?.abi, input, suite) }
}

/** Shows the called function with its arguments, and where the ABI that decodes them comes from. */
export function InputPanel(found: FoundTransaction) {
  const t = useText()
  const { contract, call } = useCall(found)
  const [{ input }, { to }] = [found.transaction, found.receipt]
  if (to === NO_ADDRESS || input.length === 0) return null
  if (call === undefined) {
    return (
      <Panel title={t('input')}>
        <p>
          <Bytes bytes={input} />
        </p>
        <p>
          <PageLink to={['contract', to]} text={t('addAbi')} />
        </p>
      </Panel>
    )
  }
  return (
    <Panel title={t('input')}>
      <p class="code long">{signatureOf(call.item)}</p>
      <ValueList {...call} />
      <p class="note">
        {call.isGuess || contract === undefined ? (
          t('abiOfStandard')
        ) : (
          <AbiOrigin contract={contract} />
        )}
      </p>
      <details>
        <summary>{t('rawInput')}</summary>
        <Bytes bytes={input} />
      </details>
    </Panel>
  )
}

export function OutputPanel(found: FoundTransaction) {
  const t = useText()
  const { call } = useCall(found)
  const { output, status, to } = found.receipt
  if (output.length === 0 || (to === NO_ADDRESS && status === 0)) return null
  const outputs = status === 0 ? (call?.item.outputs ?? []) : []
  const decoded = outputs.length === 0 ? undefined : decodeValues(outputs, output)
  return (
    <Panel title={t('output')}>
      {decoded === undefined ? (
        <p>
          <Bytes bytes={output} />
        </p>
      ) : (
        <ValueList {...decoded} />
      )}
    </Panel>
  )
}
