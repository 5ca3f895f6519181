import { ManualClock } from '@bcos-ts/common/internal/testing'
import { expect, it } from 'vitest'
import { Attendance } from './attendance.ts'

it('expects votes while blocks come, and changes of the view in an idle group', () => {
  const clock = new ManualClock()
  const attendance = new Attendance(clock)
  const silence = () => attendance.silenceOf(['voter', 'talker', 'mute'])
  const pass = (seconds: number, hasBlocks: boolean): void => {
    for (let second = 0; second < seconds; second++) {
      clock.advance(1000)
      if (hasBlocks) attendance.noteBlock()
      attendance.note('voter', hasBlocks ? 'vote' : 'viewChange')
      attendance.note('talker', 'viewChange')
    }
  }
  expect(silence()).toEqual({ voter: 0, talker: 0, mute: 0 })
  pass(100, true)
  expect(silence()).toEqual({ voter: 0, talker: 100, mute: 100 })
  pass(100, false)
  expect(silence()).toEqual({ voter: 0, talker: 0, mute: 200 })
  // A sealer that returns to a committee begins anew.
  attendance.silenceOf(['voter'])
  expect(silence()).toMatchObject({ mute: 0 })
})
