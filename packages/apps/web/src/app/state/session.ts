import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { SessionAnswer } from '../../server/login.ts'
import type { WebRole } from '../../server/roles.ts'

/** The service has this name for the user of the link, and for the commands. */
export const COMMAND_USER = '(commands)'

/** Who has logged in. */
export type Session = SessionAnswer & { readonly user: string; readonly role: WebRole }

export const SessionContext = createContext<Session | undefined>(undefined)

export function useSession(): Session {
  const session = useContext(SessionContext)
  if (session === undefined) throw new Error('only pages behind the login have a session')
  return session
}
