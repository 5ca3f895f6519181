/**
 * Worker threads of Node.js with a typed channel. All packages start their threads here.
 *
 * @example
 * ```ts
 * import { serveThread, Thread } from '@bcos-ts/common/internal/threads'
 *
 * interface Adder {
 *   add(value: number): number
 * }
 * // In adder.js:
 * export const serve = () => serveThread((base: number): Adder => ({ add: (value) => base + value }))
 * // In the program:
 * export const start = () => new Thread<Adder>({ entry: new URL('adder.js', import.meta.url), name: 'adder', data: 40 })
 * ```
 * @module
 */
export { sharedInteger } from '../threads.ts'
