import { ConfigUnreadableError, nodeErrorHelp } from '@bcos-ts/node/internal'
import { expect, it } from 'vitest'
import { failed } from './finding.ts'

it('reports a typed error with its remedy, and hides no other', () => {
  const { state, detail, remedy } = failed(
    'files',
    new ConfigUnreadableError('ca.crt', 'gone', undefined),
  )
  const help = nodeErrorHelp.find(({ code }) => code === 'CONFIG_UNREADABLE')
  expect(state).toBe('wrong')
  expect(detail).toContain('ca.crt')
  expect(remedy).toContain(help?.remedy)
  expect(() => failed('files', new TypeError('a bug'))).toThrow('a bug')
})
