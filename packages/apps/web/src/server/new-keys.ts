/**
 * Passes the keys that a browser creates to the backups of the organisation.
 * @module
 */
import { hash } from 'node:crypto'
import { type DeclaredRoute, jsonRoute, type Route } from './caller.ts'
import { sendJson } from './exchange.ts'
import { answerInput } from './input.ts'
import { mayDo } from './roles.ts'

const KEEPING_ROLE = 'developer'
const KEY_FILE =
  /^-----BEGIN [A-Z ]*PRIVATE KEY-----[\w\s+/=]{1,2000}-----END [A-Z ]*PRIVATE KEY-----\s*$/

/** The backups of the organisation to which the node belongs. */
export interface KeyBackups {
  readonly hasBackups: () => boolean
  /** Saves a key file and backs it up. Throws a typed error if the key must not be used. */
  readonly keepText: (name: string, text: string) => Promise<void>
}

/** The routes that ask whether new keys are backed up, and that back one up. A browser sends a key only after the first route has said yes. */
export function keyRoutes(backups: KeyBackups | undefined): readonly DeclaredRoute[] {
  const ask = jsonRoute((_, { user }) => ({
    isKept: backups?.hasBackups() === true && user !== undefined && mayDo(user.role, KEEPING_ROLE),
  }))
  const keep: Route = (exchange, caller) =>
    answerInput(exchange, async (input) => {
      const [label, text] = [input.text('label'), input.text('secret')]
      if (backups?.hasBackups() !== true) return caller.refuse('the organisation has no backups')
      if (!/^(?:viewing|0x[0-9a-f]{40})$/.test(label) || !KEY_FILE.test(text))
        return caller.refuse('this is no key file')
      // The name depends on the content, so nobody can take the place of the key of another user.
      const name = `${label}-${hash('sha256', text).slice(0, 16)}.pem`
      await caller.act('back up a key', { name }, () => backups.keepText(name, text))
      return sendJson(exchange, 200, {})
    })
  return [
    ['GET /api/keys', 'viewer', ask],
    ['POST /api/keys', KEEPING_ROLE, keep],
  ]
}
