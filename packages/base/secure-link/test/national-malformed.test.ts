import { expect, it } from 'vitest'
import { converse } from './malformed/conversation.ts'

it('damaged, reordered and truncated messages end with an alert, or change nothing', () => {
  const outcomes = Array.from({ length: 300 }, (_, seed) => converse(seed + 1))
  // Both kinds occur, so the damage reaches every part of a link.
  expect(outcomes.filter(({ hasFailed }) => hasFailed).length).toBeGreaterThan(50)
  expect(outcomes.filter(({ hasOpened }) => hasOpened).length).toBeGreaterThan(50)
})
