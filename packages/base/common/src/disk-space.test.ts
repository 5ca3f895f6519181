import { expect, it } from 'vitest'
import { diskSpaceOf } from './disk-space.ts'

it.each([
  ['virtiofs', { bsize: 1_048_576, frsize: 4096 }],
  ['Node.js 26.0', { bsize: 4096 }],
])('counts in fragments with %s', (_, units) => {
  expect(diskSpaceOf({ blocks: 100, bfree: 30, bavail: 25, ...units })).toEqual({
    size: 409_600,
    used: 286_720,
    free: 102_400,
  })
})
