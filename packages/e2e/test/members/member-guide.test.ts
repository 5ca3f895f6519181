// @module-tag long
/** A bank with hidden money types every command of the guide "When something is lost", as the page has it. Each test continues the one before. */
import { beforeAll, describe, it } from 'vitest'
import { scenesInChild } from '../money/member/scenes/player.ts'

const scene = scenesInChild()

describe('a bank with hidden money', () => {
  beforeAll(scene('startWithHiddenMoney'))
  it('recovers a lost machine', scene('typeLostMachine'))
  it('recovers a lost viewing key from its backup', scene('typeLostFile'))
  it('replaces a stolen account', scene('typeStolenAccountKey'))
  it('replaces a lost recovery file', scene('typeLostRecoveryFile'))
  it('replaces a stolen root key', scene('typeStolenRootKey'))
  it(
    'gives its asset a new auditor after the regulator has lost its key',
    scene('typeLostAuditorKey'),
  )
  it('gets its money back after the loss of machine and recovery file', scene('typeLossOfBoth'))
  it('adds a second site', scene('typeSecondSite'))
  it('resets its approval rule', scene('typeResetOfRule'))
  it('gets its newest guards back after an old copy', scene('typeOldGuards'))
  it('leaves, and has then typed every command', scene('typeLeaving'))
})
