import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'

/** Runs a call of a contract in a process of its own, because the hooks and the exceptions concern a whole process. */
function runProgram(call: string, afterwards = '') {
  const module = new URL('../../dist/custom/stray-callbacks.js', import.meta.url)
  const program = `
    import { readFile } from 'node:fs'
    import { watchingCallbacks } from '${module.href}'
    const slip = () => { throw new Error('a slip') }
    watchingCallbacks('Notes.act', () => ${call})
    ${afterwards}`
  return spawnSync(process.execPath, ['--input-type=module', '--eval', program], {
    encoding: 'utf8',
  })
}

it('survives exceptions in the callbacks of a contract, and names the contract for each', () => {
  const starts = [
    'setTimeout(slip)',
    'setImmediate(slip)',
    'process.nextTick(slip)',
    'queueMicrotask(slip)',
    'readFile("no such file", slip)',
    'setTimeout(() => setTimeout(slip))',
    'setTimeout(async () => slip())',
    'Promise.resolve().then(() => setTimeout(slip))',
  ]
  const { status, stderr } = runProgram(`[${starts.join(', ')}]`)
  expect(stderr.match(/Notes.act failed after its call: a slip/g)).toHaveLength(starts.length)
  expect(status).toBe(0)
})

it('lets an exception of other code end the process', () => {
  const { status, stderr } = runProgram(
    'setTimeout(slip)',
    'setTimeout(() => { throw new Error("of the node") })',
  )
  expect(stderr).toContain('Error: of the node')
  expect(status).toBe(1)
})
