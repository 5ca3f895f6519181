import { expect, it } from 'vitest'
import { wrong } from './finding.ts'
import { say } from './messages.ts'

it('gives a finding its English texts and their codes, and leaves braces in values alone', () => {
  expect(wrong(say('diskCheck'), say('noFile', { file: '{file}$&' }), 'Ask.')).toEqual({
    state: 'wrong',
    check: 'disk',
    detail: 'there is no {file}$&',
    remedy: 'Ask.',
    messages: {
      check: { code: 'diskCheck', values: {} },
      detail: { code: 'noFile', values: { file: '{file}$&' } },
    },
  })
})
