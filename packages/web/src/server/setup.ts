/**
 * The first page of a console without a node: it creates an organisation, which then has one.
 * @module
 */
import type { Caller } from './caller.ts'
import { type Exchange, sendJson } from './exchange.ts'
import { answerInput, type Input } from './input.ts'

/** Either creates an alliance, or joins one with an invitation. */
export type SetupRequest = {
  /** Address at which other members reach this machine; empty: found automatically. */
  readonly host: string
  /** Such as "Bank of China". */
  readonly displayName?: string
} & (
  | {
      readonly kind: 'create'
      readonly name: string
      /** Name of the alliance. */
      readonly title: string
      readonly isGuomi: boolean
    }
  | { readonly kind: 'join'; readonly invitation: string }
)

/** How far the creation of an organisation has come. */
export interface SetupState {
  /** `new`: there is no organisation. `working`: it is being created or admitted. `member`: its node runs. */
  readonly stage: 'new' | 'working' | 'member'
  /** The words that members compare before they approve. */
  readonly phrase?: string | undefined
  /** The same as digits. */
  readonly digits?: string | undefined
  /** Why the last attempt failed, or why there is no progress. */
  readonly problem?: string | undefined
}

/** Creates the organisation of a console that has no node yet. */
export interface Setup {
  /** JSON-RPC address of the node; '' until the organisation is a member. */
  readonly nodeUrl: string
  state(): Promise<SetupState>
  /** Begins, and reports progress and failure with the state. */
  start(request: SetupRequest): void
}

/** Starts the setup unless it runs already. */
export async function startSetup(exchange: Exchange, caller: Caller, setup: Setup): Promise<void> {
  await answerInput(exchange, async (input) => {
    const request = requestOf(input)
    await caller.note('setup', input.logged())
    if ((await setup.state()).stage === 'new') setup.start(request)
    return sendJson(exchange, 200, {})
  })
}

function requestOf(input: Input): SetupRequest {
  const common = {
    host: input.text('host'),
    ...(input.has('displayName') && { displayName: input.text('displayName') }),
  }
  if (input.text('kind') === 'join') {
    return { kind: 'join', ...common, invitation: input.text('invitation') }
  }
  const [name, title] = [input.text('name'), input.text('title')]
  return { kind: 'create', ...common, name, title, isGuomi: input.boolean('isGuomi') }
}
