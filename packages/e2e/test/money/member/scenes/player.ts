/**
 * The member test replaces the clock of its process, so a child plays the scenes that a test file asks for.
 * @module
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { on, once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll } from 'vitest'
import type { SceneName } from './serve.ts'

const PACKAGE = join(import.meta.dirname, '../../../..')

/** Runs the child during the tests of this file. Returns a function that makes the body of a test from a scene. */
export function scenesInChild(): (name: SceneName) => () => Promise<void> {
  let child: ChildProcess
  let answers: AsyncIterator<string[], undefined>
  beforeAll(() => {
    const { scripts } = JSON.parse(readFileSync(join(PACKAGE, 'package.json'), 'utf8'))
    const [, ...words] = scripts.members.split(' ')
    child = spawn(process.execPath, [...words, '--scenes'], {
      cwd: PACKAGE,
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })
    answers = on(child, 'message', { close: ['exit'] })
  })
  afterAll(async () => {
    if (child.kill()) await once(child, 'exit')
  })
  return (name) => async () => {
    child.send(name)
    const { value: [failure] = ['the process of the members has ended'] } = await answers.next()
    if (failure !== '') throw new Error(failure)
  }
}
