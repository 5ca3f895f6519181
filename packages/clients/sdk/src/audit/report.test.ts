import type { IndexedTransfer, IndexGap } from '@bcos-ts/protocol/internal/ports'
import { expect, it } from 'vitest'
import { GapList } from './gaps.ts'
import { withHiddenAmounts } from './hidden-amounts.ts'
import { csvParts, reportRows } from './report.ts'

const token = `0x${'4002'.padStart(40, '0')}`
const gap = (kind: string, fromBlock: number, toBlock: number): IndexGap => ({
  kind,
  fromBlock,
  toBlock,
  reason: `${kind}, lacking`,
})

function payment(asset: string, encryptedAmount: string): IndexedTransfer {
  const position = { blockNumber: 1, time: 0, transactionHash: '', transactionIndex: 0, sender: '' }
  const hidden = { standard: 'hidden', asset, encryptedAmount, isAmountHidden: true } as const
  return {
    ...position,
    ...hidden,
    logIndex: -2,
    token,
    tokenId: null,
    from: '',
    to: '',
    amount: '0',
  }
}

it('a CSV file ends with what all its pages lack, also when it has no row', async () => {
  const gaps = new GapList()
  const query = async ({ cursor }: { cursor?: string | undefined } = {}) => {
    const own = cursor === undefined ? gap('undecoded', 2, 2) : gap('undecoded', 7, 8)
    const next = cursor === undefined ? '1' : null
    return { items: [], next, indexedBlock: 9, gaps: [gap('calls', 1, 1), own] }
  }
  let text = ''
  const rows = reportRows({ query, filter: {}, rowOf: async () => ({}), gaps })
  for await (const part of csvParts(rows, ['time', 'amount'], gaps)) text += part.text
  expect(text.split('\r\n').slice(1)).toEqual([
    '"INCOMPLETE in block 1: calls, lacking",',
    '"INCOMPLETE in blocks 2 to 8: undecoded, lacking",',
    '',
  ])
})

it('limits apply to the amounts that a key reads, and the others keep their gap', async () => {
  const readable = [payment('euro', '5'), payment('euro', '50')]
  const ask = (items: readonly IndexedTransfer[]) =>
    withHiddenAmounts(
      async () => ({ items, next: null, indexedBlock: 1, gaps: [gap('hidden-amounts', 1, 1)] }),
      (all) => all.map((one) => (one.asset === 'euro' ? BigInt(one.encryptedAmount) : undefined)),
    )({ limits: [{ token, min: '10' }] })
  const known = await ask(readable)
  expect(known.items).toMatchObject([{ amount: '50', isAmountHidden: false }])
  expect(known.gaps).toBeUndefined()
  expect(await ask([...readable, payment('gold', '1')])).toMatchObject({
    items: [{ amount: '50' }, { asset: 'gold', isAmountHidden: true }],
    gaps: [{ kind: 'hidden-amounts' }],
  })
})
