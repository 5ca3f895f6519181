import type { Right } from '@bcos-ts/service/internal'
import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { Role } from './role.tsx'

/** The service has this name for the user of the link, and for the commands. */
export const COMMAND_USER = '(commands)'

/** Who has logged in. */
export interface Session {
  /** Empty for the link of the command. */
  readonly user: string
  readonly role: Role
  /** Whether the console has a file with users. */
  readonly hasPasswords: boolean
  /** What the user may do with the service of the member; nothing if the console has none. */
  readonly serviceRights: readonly Right[]
}

export const SessionContext = createContext<Session>({
  user: '',
  role: 'viewer',
  hasPasswords: false,
  serviceRights: [],
})

export function useSession(): Session {
  return useContext(SessionContext)
}
