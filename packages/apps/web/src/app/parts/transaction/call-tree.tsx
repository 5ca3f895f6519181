import { bareHex } from '@bcos-ts/common/internal'
import { outcomeOf } from '@bcos-ts/protocol/internal'
import { type AnyAbi, decodeContractError, type TracedCall } from '@bcos-ts/sdk/internal'
import { useState } from 'preact/hooks'
import { useChain } from '../../state/chain.ts'
import { useContract } from '../../state/contracts.ts'
import { decodeCall, decodeValues } from '../../state/decoding.ts'
import { useFormats, useText } from '../../state/language.ts'
import { orNothing } from '../../state/or-nothing.ts'
import { Button } from '../buttons.tsx'
import { Badge } from '../layout.tsx'
import { OutcomeBadge } from '../status.tsx'
import { Bytes, InlineValues, LongText, Party } from '../values.tsx'

/** How many calls each level of the tree shows at first, and how many levels are open at first. A transaction can make thousands of calls. */
const SHOWN = 30
const OPEN_LEVELS = 3

/** The calls of a transaction in their order, each below its caller. */
export function CallTree({ call }: { readonly call: TracedCall }) {
  return (
    <ul class="calls">
      <Frame call={call} level={0} />
    </ul>
  )
}

function Frame({ call, level }: { readonly call: TracedCall; readonly level: number }) {
  const t = useText()
  const { calls } = call
  const [count, setCount] = useState(level < OPEN_LEVELS ? SHOWN >> level : 0)
  return (
    <li>
      <CallLine call={call} />
      {calls.length > 0 && (
        <ul>
          {calls.slice(0, count).map((one, index) => (
            <Frame key={index} call={one} level={level + 1} />
          ))}
          {count < calls.length && (
            <li>
              <Button
                text={t('moreCalls', { n: calls.length - count })}
                class="small"
                onClick={() => setCount(2 * count + SHOWN)}
              />
            </li>
          )}
        </ul>
      )}
    </li>
  )
}

function CallLine({ call }: { readonly call: TracedCall }) {
  const t = useText()
  const { number } = useFormats()
  const { suite } = useChain()
  const { type, to = '', output, value, error } = call
  const abi = useContract(to)?.abi ?? []
  const outcome = outcomeOf(bareHex(to), { status: error === undefined ? 0 : 1, output })
  const reason = error && (orNothing(() => decodeContractError(abi, output, suite))?.text ?? error)
  return (
    <p>
      {type !== 'CALL' && <Badge>{type.toLowerCase()}</Badge>} {to !== '' && <Party address={to} />}{' '}
      {type.includes('CALL') && <CalledFunction call={call} abi={abi} />}{' '}
      {outcome !== 'success' && <OutcomeBadge outcome={outcome} />}{' '}
      {reason && <LongText text={reason} />}{' '}
      <small class="amounts">
        {value > 0n && `${number(value)} wei · `}
        {t('gasAmount', { n: call.gasUsed })}
      </small>
    </p>
  )
}

function CalledFunction({ call, abi }: { readonly call: TracedCall; readonly abi: AnyAbi }) {
  const { suite } = useChain()
  const { input, output, error } = call
  const decoded = decodeCall(abi, input, suite)
  const outputs = decoded?.item.outputs ?? []
  const results = outputs.length > 0 ? decodeValues(outputs, output) : undefined
  return (
    <>
      {decoded !== undefined && (
        <>
          <bdi class="name">{decoded.item.name}</bdi>(<InlineValues {...decoded} />)
        </>
      )}
      {decoded === undefined && input.length > 0 && <Bytes bytes={input} />}
      {error === undefined && output.length > 0 && (
        <> → {results === undefined ? <Bytes bytes={output} /> : <InlineValues {...results} />}</>
      )}
    </>
  )
}
