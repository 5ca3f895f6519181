/**
 * The first page of a console without a node: it creates an organisation, which then has one.
 * @module
 */
import { type Caller, inputRoute, type Route } from './caller.ts'
import type { Input } from './input.ts'
import { mayDo } from './roles.ts'

/** Either creates an alliance, or joins one with an invitation. */
export type SetupRequest = {
  /** Address at which other members reach this machine; empty: found automatically. */
  readonly host: string
  /** The name of the organisation as people see it, such as "Bank of China". */
  readonly displayName?: string
  /** Where backups go: a folder or a bucket. With it, the organisation gets backups and a recovery file. */
  readonly backupTo?: string
  /** Declines backups. A request needs either this or `backupTo`. */
  readonly isWithoutBackups?: boolean
  /** The name or the root key of the member that may consent to a new root key. */
  readonly trustee?: string
} & (
  | {
      readonly kind: 'create'
      readonly name: string
      /** Name of the alliance. */
      readonly title: string
      readonly isGuomi: boolean
      /** The other banks and the regulator, separated by commas. With them, the alliance gets its first group. */
      readonly banks?: string
      readonly regulator?: string
    }
  | { readonly kind: 'join'; readonly invitation: string }
)

/** How far the creation of an organisation has come. */
export interface SetupState {
  /** The stage of the setup. `new`: there is no organisation. `working`: it is being created or admitted. `member`: its node runs. */
  readonly stage: 'new' | 'working' | 'member'
  /** The words that members compare before they approve. */
  readonly phrase?: string | undefined
  /** The verification phrase as digits. */
  readonly digits?: string | undefined
  /** The invitations for the organisations that the founder has named. Only administrators see them. */
  readonly invitations?: readonly { readonly name: string; readonly text: string }[] | undefined
  /** The recovery file and its passphrase, which is stored nowhere. Only administrators see them. */
  readonly recovery?: { readonly file: string; readonly passphrase: string } | undefined
  /** Why the last attempt failed, or why there is no progress. */
  readonly problem?: string | undefined
}

/** Creates the organisation of a console that has no node yet. */
export interface Setup {
  /** JSON-RPC address of the node; '' until the organisation is a member. */
  readonly nodeUrl: string
  state(): Promise<SetupState>
  /** Begins the setup. Progress and failure are reported in its state. */
  start(request: SetupRequest): void
  /** Drops the secrets of the state, which an administrator has taken down. */
  forgetSecrets?(): void
}

/** Who may start the setup. */
export const SETUP_ROLE = 'administrator'

/** The state as a user sees it. Its secrets are only for those who could have started the setup. */
export async function setupStateFor(caller: Caller, setup: Setup): Promise<SetupState> {
  const state = await setup.state()
  const maySee = mayDo(caller.user?.role ?? 'viewer', SETUP_ROLE)
  return maySee ? state : { ...state, invitations: undefined, recovery: undefined }
}

/** Whether the user gets the page of the setup. It stays until its secrets are taken down, also after a reload. */
export async function isSetupShown(caller: Caller, setup: Setup): Promise<boolean> {
  const { stage, invitations = [], recovery } = await setupStateFor(caller, setup)
  return stage !== 'member' || invitations.length > 0 || recovery !== undefined
}

/** Starts the setup unless it runs already, or ends it. */
export function setupRoute(setup: Setup): Route {
  return inputRoute(async (input, caller) => {
    if (input.text('kind') === 'done') return void setup.forgetSecrets?.()
    const request = requestOf(input)
    await caller.note('setup', input.logged())
    if ((await setup.state()).stage === 'new') setup.start(request)
  })
}

function requestOf(input: Input): SetupRequest {
  const common = {
    host: input.text('host'),
    ...input.givenTexts('displayName', 'backupTo', 'trustee'),
    ...(input.has('isWithoutBackups') && { isWithoutBackups: input.boolean('isWithoutBackups') }),
  }
  if (input.text('kind') === 'join') {
    return { kind: 'join', ...common, invitation: input.text('invitation') }
  }
  const [name, title] = [input.text('name'), input.text('title')]
  const partners = input.givenTexts('banks', 'regulator')
  return { kind: 'create', ...common, ...partners, name, title, isGuomi: input.boolean('isGuomi') }
}
