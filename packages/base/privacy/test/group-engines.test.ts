// @module-tag system
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createPrivacyVerifier } from '../src/index.ts'
import { writeTexts } from '../src/texts.ts'
import unusual from '../vectors/unusual-groups.json' with { type: 'json' }
import { PLATFORMS } from './platforms.ts'
import { found, textsIn, unusualSignatures } from './vectors.ts'

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

describe.each(PLATFORMS)('group signatures %s', (_name, enter) => {
  const verifier = createPrivacyVerifier()
  beforeEach(enter)

  it.each(unusualSignatures)('get the answer of the original: $name', ({ claim, isValid }) => {
    expect(verifier.verifyGroupSignature(claim)).toBe(isValid)
  })

  it('need a member, also where the original does not', () => {
    expect(verifier.verifyGroupSignature(unusual.acceptedWithoutMember)).toBe(false)
  })

  it('do not depend on the key of an earlier call', () => {
    const { claim } = found(unusualSignatures[0])
    const key = Object.fromEntries(textsIn(claim.groupKey))
    const verify = (u: string, v: string) =>
      verifier.verifyGroupSignature({ ...claim, groupKey: writeTexts({ ...key, u, v }) })
    expect(verify(`${key['u']} x`, `${key['v']}`)).toBe(true)
    expect(verify(`${key['u']}`, `x ${key['v']}`)).toBe(false)
  })
})
