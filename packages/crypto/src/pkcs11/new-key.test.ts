// @module-tag system
import { execFileSync } from 'node:child_process'
import { createSoftToken, HAS_OPENSC, SOFTHSM } from '@bcos-ts/fixtures/crypto/soft-token'
import { expect, it, onTestFinished } from 'vitest'
import { generateKeyBeside } from './new-key.ts'

const isMissing = SOFTHSM === undefined || !HAS_OPENSC
const hint = isMissing ? ' (skipped: install the Debian packages softhsm2 and opensc)' : ''

it.skipIf(isMissing)(`a backup can wrap a new key only if it can wrap its model${hint}`, () => {
  const token = createSoftToken()
  onTestFinished(() => token.dispose())
  const [open, fixed] = [token.generateKey('open', '--extractable'), token.generateKey('fixed')]
  generateKeyBeside(open, 'beside-open')
  generateKeyBeside(fixed, 'beside-fixed')
  const login = ['--module', token.module, '--login', '--pin', token.pin]
  const list = execFileSync('pkcs11-tool', [...login, '--list-objects', '--type', 'privkey'])
  const accessOf = (label: string) =>
    new RegExp(`${label}[^]*?Access: *(.*)`).exec(String(list))?.[1]?.split(', ')
  expect(accessOf('beside-open')).toEqual(expect.arrayContaining(['sensitive', 'extractable']))
  expect(accessOf('beside-fixed')).toContain('never extractable')
})
