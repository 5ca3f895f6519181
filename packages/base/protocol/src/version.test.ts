import { describe, expect, it } from 'vitest'
import { versionRules } from './version.ts'

describe('supported_version', () => {
  it.each([
    '2.0.0',
    '2.1.0',
    '2.4.1',
    '2.7.2',
    '2.8.0',
    '2.9.0',
    '2.9.1',
    '2.10.3',
    '2.11.0',
    '2.11.1',
  ])('%s is spoken', (text) => {
    expect(versionRules(text).supported).toBe(text)
  })

  it.each([
    ['3.2.0', /FISCO BCOS 3/],
    ['3.0.0-rc4', /FISCO BCOS 3/],
    ['2.0.0-rc2', /before the first release/],
    ['2.9.2', /newer/],
    ['2.11.2', /newer/],
    ['2.12.0', /newer/],
    ['1.3.8', /no release of FISCO BCOS 2/],
    ['2.9', /no release of FISCO BCOS 2/],
    ['v2.9.0', /no release of FISCO BCOS 2/],
    ['', /no release of FISCO BCOS 2/],
  ])('"%s" is refused, with the reason and the versions that are spoken', (text, reason) => {
    const refusal = { code: 'PROTOCOL_UNSUPPORTED_VERSION', details: { version: text } }
    expect(() => versionRules(text)).toThrow(expect.objectContaining(refusal))
    expect(() => versionRules(text)).toThrow(reason)
    expect(() => versionRules(text)).toThrow('2.0.0 to 2.11.1')
  })
})
