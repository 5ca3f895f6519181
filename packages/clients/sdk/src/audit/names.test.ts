import { expect, it } from 'vitest'
import { accountsOf, ownersIn } from './names.ts'

const all = [
  {
    name: 'bank-a',
    displayName: 'Bank of China',
    accounts: [
      { address: '0x1', sharedWith: ['bank-b'] },
      { address: '0x2', group: 3 },
    ],
  },
  { name: 'bank-b', displayName: 'Harbour Bank', accounts: [{ address: '0x3' }] },
  { name: 'own', displayName: 'own', accounts: [{ address: '0x3', label: 'treasury' }] },
]

it('counts a shared account for each member, and lets no later name take one away', () => {
  expect(accountsOf(all, 2, ' harbour  BANK')).toEqual(['0x1', '0x3'])
  expect(accountsOf(all, 3, 'bank-a')).toEqual(['0x1', '0x2'])
  expect(accountsOf(all, 2, 'bank-c')).toBeUndefined()
  expect([...ownersIn(all, 2).values()]).toMatchObject([
    { organisation: 'Bank of China' },
    { organisation: 'Harbour Bank', label: 'treasury' },
  ])
})
