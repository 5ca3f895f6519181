/**
 * Declares a console command as data: names, parameters, help and function.
 * @module
 */
import type { Arguments } from './arguments.ts'
import type { Output } from './output.ts'
import type { CallForm } from './parameter.ts'
import type { Session } from './session.ts'

/** Topics in the order of the help. */
export const THEMES = [
  'console',
  'accounts',
  'contracts',
  'tables (SQL)',
  'chain',
  'blocks and transactions',
  'nodes',
  'system configuration',
  'permissions',
  'status of contracts and accounts',
  'committee',
  'gas',
  'coin',
  'hidden assets',
  'documents',
  'groups',
  'messages and events',
] as const

export type Theme = (typeof THEMES)[number]

export interface ConsoleCommand extends CallForm {
  /** Other names, such as those of earlier releases of 2.x. */
  readonly aliases?: readonly string[]
  readonly theme: Theme
  /** Description in one line. */
  readonly summary: string
  /** Further notes for users. */
  readonly details?: string
  /** A complete example. */
  readonly example: string
  run(session: Session, args: Arguments): Promise<Output>
}
