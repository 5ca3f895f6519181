import { to0x } from '@bcos-ts/common'
import type { NamedAbiValue } from '@bcos-ts/protocol/internal/abi'
import { refuse } from './arguments.ts'
import type { EvmTrace } from './calls.ts'

/** The most bytes of a value that the text shows. The trace itself has them all. */
const BYTES_SHOWN = 36

/** A trace as text, with a line for each call and event. Inner calls are indented. */
export function formatTrace(trace: EvmTrace | undefined): string {
  if (!Array.isArray(trace?.calls))
    refuse('trace', 'the member "trace" of a call with the option trace: true', trace)
  const lines: string[] = []
  addLines(trace, '', lines)
  return lines.join('\n')
}

function addLines(trace: EvmTrace, indent: string, lines: string[]): void {
  const { calls, logs } = trace
  lines.push(`${indent}${callText(trace)}${endText(trace)}`)
  let next = 0
  for (let position = 0; position <= calls.length; position++) {
    for (; logs[next]?.position === position; next++)
      lines.push(`${indent}  emit ${logText(logs[next]!)}`)
    const inner = calls[position]
    if (inner !== undefined) addLines(inner, `${indent}  `, lines)
  }
}

function callText({ kind, to, contractName, signature, args, input, value }: EvmTrace): string {
  const callee = contractName ?? to ?? 'a contract'
  const paid = value === 0n || kind === 'delegatecall' ? '' : ` with the value ${value}`
  if (kind === 'selfdestruct') return `selfdestruct to ${callee}${paid}`
  if (kind.startsWith('create')) return `${kind} ${callee}${paid}`
  const called =
    signature === undefined || args === undefined
      ? `(${bytesText(input)})`
      : `.${signature.split('(')[0]}(${argumentsText(args)})`
  return `${kind === 'call' ? '' : `${kind} `}${callee}${called}${paid}`
}

function endText({ kind, status, reason, result, output }: EvmTrace): string {
  if (status !== 'success') return ` failed: ${reason}`
  if (result !== undefined) return ` returned ${valueText(result)}`
  return output.length === 0 || kind.startsWith('create') ? '' : ` returned ${bytesText(output)}`
}

function logText({ event, topics, data }: EvmTrace['logs'][number]): string {
  if (event !== undefined && event.candidates === undefined)
    return `${event.name}(${argumentsText(event.args)})`
  return `${event?.name ?? 'log'}(topics: [${topics.map(to0x).join(', ')}], data: ${bytesText(data)})`
}

const argumentsText = (args: Readonly<Record<string, NamedAbiValue>>): string =>
  Object.entries(args)
    .map(([name, value]) => `${/^\d/.test(name) ? '' : `${name}: `}${valueText(value)}`)
    .join(', ')

function valueText(value: NamedAbiValue): string {
  if (typeof value === 'object') return `[${Object.values(value).map(valueText).join(', ')}]`
  const isText = typeof value === 'string' && !/^0x[\da-f]*$/.test(value)
  return isText ? JSON.stringify(value) : String(value)
}

const bytesText = (bytes: Uint8Array): string =>
  bytes.length > BYTES_SHOWN
    ? `${to0x(bytes.subarray(0, BYTES_SHOWN))}… of ${bytes.length} bytes`
    : to0x(bytes)
