import { hash } from 'node:crypto'
import { Prng } from '@bcos-ts/testing/simulator'
import { describe, expect, it } from 'vitest'
import type { GuardsVersion } from '../host.ts'
import { NO_SETTINGS, type SettingsContent } from '../store/settings.ts'
import type { Login } from './logins.ts'
import { judge, type Verdict } from './version.ts'

const tagOf = (text: string): string => hash('sha256', text).slice(0, 32)
const login = (name: string, role = 'clerk'): Login => ({
  name,
  role,
  fingerprint: `${tagOf(name).slice(0, 12)}.${tagOf(name + role).slice(0, 12)}`,
})

/** One copy of the folder of a member. */
class Folder {
  settings: SettingsContent = NO_SETTINGS
  places = new Map<string, readonly Login[]>()
  revision = 0

  copy(): Folder {
    return Object.assign(new Folder(), { settings: this.settings, places: new Map(this.places) })
  }

  look(noted: GuardsVersion | undefined, wasDistrusted = false): Verdict {
    const { settings, revision } = this
    const logins = new Map(
      Array.from(this.places, ([path, all]) => [path, { logins: all, revision }]),
    )
    const verdict = judge({ settings, logins, noted, wasDistrusted, tagOf })
    if (verdict.doubts.length === 0) this.settings = { ...settings, version: verdict.stored }
    return verdict
  }

  /** Handles a change as the service does, and returns the version that the log then has. */
  change(noted: GuardsVersion | undefined, ...logins: Login[]): GuardsVersion | undefined {
    this.places.set('users', logins)
    this.revision += 1
    return this.look(noted).unnoted ?? noted
  }
}

describe('the version of the guards', () => {
  it('does not exist for a member without logins and rules', () => {
    expect(new Folder().look(undefined)).toMatchObject({ doubts: [], unnoted: undefined })
  })

  it('shows a removed login that is back, and an earlier role unless its file has a new revision', () => {
    const folder = new Folder()
    let noted = folder.change(undefined, login('ann'), login('bo'))
    noted = folder.change(noted, login('ann', 'viewer'))
    folder.places.set('users', [login('ann', 'viewer'), login('bo')])
    expect(folder.look(noted).doubts).toEqual(['the removed or outdated logins of bo are back'])
    folder.places.set('users', [login('ann')])
    expect(folder.look(noted).returned).toEqual(['ann'])
    folder.revision += 1
    expect(folder.look(noted).doubts).toEqual([])
  })

  it('keeps a doubt if a login was added while an old copy was in use', () => {
    const folder = new Folder()
    const noted = folder.change(undefined, login('ann'))
    folder.places.set('tokens', [login('token:planted')])
    expect(folder.look(noted, true).doubts).toEqual([expect.stringContaining('have changed while')])
    folder.places.set('tokens', [])
    expect(folder.look(noted, true).doubts).toEqual([])
  })

  it('remembers a removed login, however often others change theirs', () => {
    const folder = new Folder()
    let noted = folder.change(folder.change(undefined, login('ann'), login('bo')), login('ann'))
    const ended = Array.from({ length: 2500 }, (_, at) => login('ann', `role ${at}`).fingerprint)
    const { version } = folder.settings
    folder.settings = {
      ...folder.settings,
      version: { ...version!, ended: [...version!.ended, ...ended] },
    }
    noted = folder.change(noted, login('ann', 'viewer'))
    folder.places.set('users', [login('ann', 'viewer'), login('bo')])
    expect(folder.look(noted).doubts).toEqual([expect.stringContaining('of bo')])
  })

  it('takes a file that is missing for a while, or has moved, for no change', () => {
    const folder = new Folder()
    const noted = folder.change(undefined, login('ann'), login('bo'))
    folder.places.clear()
    expect(folder.look(noted)).toMatchObject({ doubts: [], unnoted: undefined })
    folder.places.set('moved', [login('ann'), login('bo')])
    expect(folder.look(noted, true)).toMatchObject({ doubts: [], unnoted: undefined })
    folder.places.set('moved', [login('ann')])
    const next = folder.look(noted).unnoted
    folder.places.set('users', [login('ann'), login('bo')])
    expect(folder.look(next).doubts).toHaveLength(1)
  })

  it('accepts a twin that has got the same changes, and a log that was restored', () => {
    const folder = new Folder()
    const first = folder.change(undefined, login('ann'))
    const twin = folder.copy()
    const noted = folder.change(folder.change(first, login('bo')), login('cy'))
    expect(twin.look(noted).doubts).toEqual([expect.stringContaining('version 3')])
    twin.places.set('users', [login('cy')])
    expect(twin.look(noted)).toMatchObject({ doubts: [], unnoted: undefined })
    expect(folder.look(first)).toMatchObject({ doubts: [], unnoted: noted })
  })

  it.each([1, 2, 3, 4, 5])('stops every copy that lacks a noted change (seed %i)', (seed) => {
    const random = new Prng(seed)
    const copies = [new Folder()]
    let noted: GuardsVersion | undefined
    let newest: readonly Login[] = []
    for (let step = 0; step < 300; step++) {
      const folder = copies[random.below(copies.length)]!
      const own = folder.places.get('users') ?? []
      const isCurrent = newest.every((one) => own.includes(one))
      if (random.chance(0.2)) copies.push(folder.copy())
      // A copy that is cut off changes its guards and sees an old log.
      else if (random.chance(0.3)) folder.change(undefined, ...own, login(`offline ${step}`))
      else {
        expect(folder.look(noted).doubts.length === 0 && !isCurrent).toBe(false)
        if (folder.look(noted).doubts.length > 0) continue
        newest = [...own, login(`user ${step}`)]
        noted = folder.change(noted, ...newest)
        expect(folder.look(noted)).toMatchObject({ doubts: [], unnoted: undefined })
      }
    }
    expect(noted?.number).toBeGreaterThan(3)
  })
})
