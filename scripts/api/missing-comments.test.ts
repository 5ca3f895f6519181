import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { missingComments } from './missing-comments.ts'
import { sourceProgram } from './source-program.ts'

const FILES: Readonly<Record<string, string>> = {
  '/p/index.ts': `/** Of the file. @module */
export { bare, constant, First, overloaded, remarked } from './a.ts'
export {
  /** @deprecated Use another. */
  hidden as old,
} from './a.ts'
export * from './b.ts'
export { foreign } from 'other'`,
  '/p/a.ts': `/** Of the file. @module */
export interface First {}
/** A constant. */
export const constant = 1
export const bare = 1
// No doc comment.
export class remarked {}
/** A function. */
export function overloaded(): void
export function overloaded(a?: 1): void {}
export const hidden = 1`,
  '/p/b.ts': 'export type Starred = 1',
}

it('lists the exports without a doc comment, by the file that declares them', () => {
  const modules = [{ name: 'p', packageName: 'p', source: '/p/index.ts' }]
  const program = sourceProgram(modules, (path) => FILES[path] ?? readFileSync(path, 'utf8'))
  expect(Object.fromEntries(missingComments({ modules, program }, '/p'))).toEqual({
    'a.ts': ['bare', 'First', 'remarked'],
    'b.ts': ['Starred'],
    'index.ts': ['foreign'],
  })
})
