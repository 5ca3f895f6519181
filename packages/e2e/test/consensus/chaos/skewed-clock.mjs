/** Preloaded into nodes: the time of the system, shifted by the milliseconds in the file `clock-offset` of their folder. */
import { readFileSync } from 'node:fs'

const CHECK_MS = 200
// oxlint-disable no-restricted-properties -- this is the clock that nodes read
const realNow = Date.now
let offsetMs = 0

function readOffset() {
  try {
    offsetMs = Number(readFileSync('clock-offset', 'utf8')) || 0
  } catch {
    offsetMs = 0
  }
}

readOffset()
setInterval(readOffset, CHECK_MS).unref()
Date.now = () => realNow() + offsetMs
