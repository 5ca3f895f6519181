// @module-tag system
import { execFileSync, spawnSync } from 'node:child_process'
import { rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import {
  createSoftToken,
  HAS_OPENSC,
  SOFTHSM,
  type SoftToken,
} from '@bcos-ts/fixtures/crypto/soft-token'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { standardSuite } from '../src/index.ts'
import { openPrivateKey } from '../src/pkcs11/index.ts'

const DIGEST = new Uint8Array(32).fill(7)
const ENTRY = new URL('../dist/pkcs11/index.js', import.meta.url).href
const isMissing = SOFTHSM === undefined || !HAS_OPENSC
const hint = isMissing ? ' (skipped: install the Debian packages softhsm2, opensc and gcc)' : ''

describe.skipIf(isMissing)(`a key in a faulty token${hint}`, () => {
  let token: SoftToken
  let address: string
  const at = (name: string): string => join(dirname(token.module), name)

  beforeEach(() => {
    token = createSoftToken()
    address = token.generateKey('node').replace(token.module, token.faultyModule())
  })
  afterEach(() => token.dispose())

  it.each([
    ['silent', 'did not answer within 1 s'],
    ['crashing', 'its process has ended'],
    ['locked', 'CKR_PIN_LOCKED'],
  ] as const)('fails while it is %s, and recovers by itself', async (fault, reason) => {
    const keys = openPrivateKey(address)
    const sign = (): Uint8Array => standardSuite.sign(DIGEST, keys)
    const status = () => keys.token!.status!()
    keys.token!.setDeadline!(fault === 'silent' ? 1000 : 60_000)
    const { failures } = status()
    token.setFault(fault, true)
    expect(sign).toThrow(reason)
    expect(status()).toMatchObject({ isUp: false, failures: failures + 1 })
    token.setFault(fault, false)
    await expect.poll(() => status().isUp).toBe(true)
    await expect.poll(sign).toHaveLength(65)
  })

  it('has the longer deadline of its address', async () => {
    const keys = openPrivateKey(`${address}&x-deadline=2`)
    keys.token!.setDeadline!(1000)
    token.setFault('silent', true)
    expect(() => standardSuite.sign(DIGEST, keys)).toThrow('did not answer within 2 s')
    token.setFault('silent', false)
    await expect.poll(() => keys.token!.status!().isUp).toBe(true)
  })

  it('gets a wrong PIN once, however often the program starts', () => {
    const program = `import('${ENTRY}').then((one) => one.openPrivateKey(process.argv[1]))`
    const env = { ...process.env, XDG_STATE_HOME: at('state') }
    const start = () =>
      spawnSync(process.execPath, ['-e', program, address], { env, encoding: 'utf8' })
    const logins = (): number => statSync(at('logins')).size
    writeFileSync(at('pin.txt'), '9999')
    expect(start().stderr).toContain('the PIN is wrong')
    const [, file = ''] = /again, remove (\S+)/.exec(start().stderr) ?? []
    expect(logins()).toBe(1)

    rmSync(file)
    expect(start().status).toBe(1)
    expect(logins()).toBe(2)

    // The officer makes the PIN in the file the right one.
    const officer = ['--login', '--login-type', 'so', '--so-pin', '5678']
    const change = ['--module', token.module, ...officer, '--init-pin', '--new-pin', '9999']
    execFileSync('pkcs11-tool', change, { stdio: 'pipe' })
    expect(start()).toMatchObject({ status: 0 })
  })
})
