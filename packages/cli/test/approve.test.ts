import { PassThrough } from 'node:stream'
import { text } from 'node:stream/consumers'
import { phraseOf } from '@bcos-ts/alliance/internal'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import { controlOf } from '@bcos-ts/fixtures/alliance/inboxes'
import { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { Terminal } from '@bcos-ts/shell/internal'
import { beforeEach, describe, expect, it } from 'vitest'
import { Answers } from '../src/commands/approve/answers.ts'
import { walkThrough } from '../src/commands/approve/walk.ts'

const [a, b, c] = [new TestOrganisation('a'), new TestOrganisation('b'), new TestOrganisation('c')]
let log: TestLog
let words: readonly string[]

beforeEach(() => {
  log = new TestLog()
  log.found(a)
  const [first, second] = [log.invite(a, 'b'), log.invite(a, 'c')]
  log.ask(c, second)
  const ofC = phraseOf(log.lastId)
  log.ask(b, first)
  words = [phraseOf(log.lastId), ofC]
})

/** The input stays open, as one that is inherited does. Time passes whenever the command waits. */
async function approve(written: string): Promise<{ isFine: boolean; out: string }> {
  const [input, output, clock] = [new PassThrough(), new PassThrough(), new ManualClock()]
  const terminal = new Terminal({ input, output, errors: output, hasColors: false })
  const parts = { terminal, clock, timers: clock }
  const answers = new Answers(parts)
  const desk = {
    ...parts,
    answers,
    control: controlOf(log, a),
    folder: 'alliance',
    isJson: false,
    signTrustee: () => expect.unreachable(),
  }
  input.write(written)
  let isFine: boolean | undefined
  const walk = walkThrough(desk).then((result) => (isFine = result))
  const isOver = (): boolean => {
    clock.advance(1000)
    return isFine !== undefined
  }
  await expect.poll(isOver, { interval: 5 }).toBe(true)
  answers.close()
  return { isFine: await walk, out: await text(output.end()) }
}

describe('approve without a terminal', () => {
  it('lists the items with their commands when nobody writes', async () => {
    const { isFine, out } = await approve('')
    expect(out).toMatch(
      /^b asks to join.*\n {2}bcos-ts approve b WORDS…\n {2}bcos-ts approve \w{12} --decline\nc asks/,
    )
    expect([isFine, log.state.members.size]).toEqual([true, 1])
  })

  it('takes piped words in the order of the invitations, also after wrong ones', async () => {
    const { isFine, out } = await approve(`wrong words\r\n${words.join('\r\n')}\r\n`)
    expect(out).toMatch(/not the words[^]*b is a member[^]*1 of 2 votes[^]*Nothing else waits/)
    expect(isFine).toBe(true)
  })

  it('ends when the answers do, and fails if the last words were wrong', async () => {
    expect(await approve(`${words[0]}\nwrong\n`)).toMatchObject({
      isFine: false,
      out: expect.stringContaining('1 still waits'),
    })
  })

  it('admits nobody for an endless yes', async () => {
    expect((await approve('yes\n'.repeat(1000))).isFine).toBe(false)
    expect(log.state.members.size).toBe(1)
  })
})
