import type { Message } from '@bcos-ts/service/internal'
import { expect, it } from 'vitest'
import { businessText } from './business-texts.ts'

const totals = [{ asset: 'cny', rows: 12, amount: '9000.00', dueRows: 10, dueAmount: '7500.00' }]
const approval: Message = {
  id: 'receipt-1',
  kind: 'receipt',
  text: '',
  operation: {
    id: '1',
    kind: 'payList',
    outcome: 'committed',
    state: 'succeeded',
    text: '',
    terms: { batch: { id: '1', name: 'wages', totals } },
    requestedBy: 'chen',
    approvedBy: ['wu'],
    time: '2027-03-31T08:00:00.000Z',
  },
}

it('calls the operation of a list an approval, and gives its total only on request', () => {
  expect(businessText('en', approval, false)).toBe('Approving a list of payments (cny): succeeded')
  expect(businessText('zh', approval, true)).toBe('批准付款清单（7,500.00 cny）：成功')
})
