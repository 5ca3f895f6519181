import { bareHex, fromHex, isBcosError, messageOf, toHex } from '@bcos-ts/common/internal'
import {
  errorCodeOf,
  outcomeOf as outcomeOfReceipt,
  resultCodeMessage,
  Transaction,
} from '@bcos-ts/protocol/internal'
import { acceptOwner, isOutcomeUnknown, type SigningAccount } from '@bcos-ts/sdk'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { alliance } from '../net/alliance.ts'
import { TaskButton } from '../parts/buttons.tsx'
import { useChain } from './chain.ts'
import { useText } from './language.ts'
import { placeOfUser, removeLate, useIsShown, useShowLate } from './late-outcomes.tsx'
import { useHasRole } from './role.tsx'
import { isStored, useSigner } from './signer.tsx'

export interface Outcome {
  readonly isGood: boolean
  readonly text: string
  /** Replaces `text` if the user has left the dialog or page before the work ended, and so does not see the result there. */
  readonly lateText?: string
  /** Set if the work has replaced its own form by what shows its success. The form's removal then does not mean that the user has left. */
  readonly isEvident?: boolean
  /** After an unknown outcome: sends a replacement with the same nonce. */
  readonly again?: () => Promise<void>
}

export interface Task {
  readonly isBusy: boolean
  readonly outcome: Outcome | undefined
  /** Runs `work`, which returns what to show, unless that is only "Done". While one piece of work runs, another is not started. */
  readonly run: (work: () => Promise<Outcome | void>) => Promise<void>
  clear(): void
}

export interface Action extends Omit<Task, 'run'> {
  /** Runs `work` with the account of the user, which signs. `work` returns what to show. */
  run(work: (account: SigningAccount) => Promise<Outcome>): Promise<void>
}

let tasks = 0

/**
 * Returns a task that runs one piece of work at a time and keeps its outcome, which may be an error. If the user leaves the dialog or the
 * page before the work ends, `LateOutcomes` shows the outcome instead.
 */
export function useTask(): Task {
  return useTaskAt(placeOfUser)
}

function useTaskAt(placeOf: () => string): Task {
  const t = useText()
  const [isBusy, setBusy] = useState(false)
  const [outcome, setOutcome] = useState<Outcome>()
  const [id] = useState(() => `task ${++tasks}`)
  const [isShown, showLate] = [useIsShown(), useShowLate()]
  /** Where the running work was started. Unlike `isBusy`, it is set before the next click. */
  const running = useRef<string>(undefined)
  const showIfLeft = (end?: Outcome): void => {
    if (isShown() || running.current === undefined) return
    const content =
      end === undefined ? (
        <p class="empty">{t('stillRunning')}</p>
      ) : (
        <OutcomeParts outcome={{ ...end, text: end.lateText ?? end.text }} />
      )
    showLate(id, { subject: running.current, content })
  }
  useLayoutEffect(() => () => showIfLeft(), [])
  return {
    isBusy,
    outcome,
    clear: () => setOutcome(undefined),
    run: async (work) => {
      if (running.current !== undefined) return
      running.current = placeOf()
      setBusy(true)
      setOutcome(undefined)
      showIfLeft()
      let end: Outcome
      try {
        end = (await work()) ?? { isGood: true, text: t('done') }
      } catch (error) {
        end = { isGood: false, text: messageOf(error) }
      }
      if (end.isEvident === true) removeLate(id)
      else showIfLeft(end)
      running.current = undefined
      setOutcome(end)
      setBusy(false)
    },
  }
}

/**
 * Runs `work`, and meanwhile makes the browser ask before the tab is closed or reloaded, because the user would then never learn the
 * outcome of the transaction.
 */
async function keepingTab<T>(work: () => Promise<T>): Promise<T> {
  const end = new AbortController()
  addEventListener('beforeunload', (event) => event.preventDefault(), { signal: end.signal })
  try {
    return await work()
  } finally {
    end.abort()
  }
}

/** A task that the user signs with a key of this browser. */
export function useAction(): Action {
  const signer = useSigner()
  // Where the user has started the action. It is noted early, because the dialog of the key takes the focus before the task begins.
  const place = useRef('')
  const task = useTaskAt(() => place.current)
  const isShown = useIsShown()
  const t = useText()
  const { client, hasAlliance, groupId: group } = useChain()
  const mayVote = useHasRole('administrator') && hasAlliance
  const replace = async (account: SigningAccount, raw: Uint8Array): Promise<Outcome> => {
    const receipt = await client.requireSuccess(await client.replace(account, raw))
    const code = errorCodeOf(bareHex(receipt.to), receipt.output)
    const isGood = outcomeOfReceipt(bareHex(receipt.to), receipt) === 'success'
    const result = code === undefined ? t('done') : `${resultCodeMessage(code)} (${code})`
    return { isGood, text: `${result} ${receipt.transactionHash}` }
  }
  const register = async (account: SigningAccount): Promise<void> => {
    const { owner } = await alliance.registerKey({ account: account.address, group })
    if (owner !== undefined) await acceptOwner({ client, account }, owner)
  }
  const settled = (account: SigningAccount, sent: Promise<Outcome>): Promise<Outcome> =>
    sent.catch((error: unknown) => {
      if (!isOutcomeUnknown(error) || error.raw === undefined) throw error
      const { raw, details, message } = error
      const [cause = ''] = message.split(/ - (?:It is not known|Only this node)/)
      const isRefused = error.code === 'SDK_TRANSACTION_REFUSED'
      return {
        isGood: false,
        text: t(isRefused ? 'outcomeRefused' : 'outcomeUnknown', { hash: details.hash, cause }),
        again: () => sendAgain(account.address, raw),
      }
    })
  /** Wraps an account so that it signs only while its key is stored. Long work signs several times, and the key can be removed meanwhile. */
  const whileStored = (account: SigningAccount): SigningAccount => ({
    ...account,
    sign: async (fields) => {
      if (!isStored(account)) throw new Error(t('keyRemoved'))
      return account.sign(fields)
    },
  })
  const sendAgain = async (address: string, raw: Uint8Array): Promise<void> => {
    const account = await signer.request()
    if (account === undefined) return
    await task.run(async () => {
      if (account.address === address)
        return keepingTab(() => settled(account, replace(whileStored(account), raw)))
      const text = t('sameKeyNeeded', { address: `0x${address}` })
      return { isGood: false, text, again: () => sendAgain(address, raw) }
    })
  }
  return {
    ...task,
    run: async (work) => {
      place.current = placeOfUser()
      const account = await signer.request()
      if (account === undefined || !isShown()) return
      await task.run(() =>
        keepingTab(async () => {
          // If the registration fails, the work goes on: the chain decides and gives its reason. Another member may have registered the
          // account.
          if (hasAlliance) await register(whileStored(account)).catch(() => {})
          return settled(account, work(whileStored(mayVote ? withAgentVotes(account) : account)))
        }),
      )
    },
  }
}

/** What a vote can look like: only native contracts count votes, and no vote is longer than `VOTE_BYTES_MAX`. */
const NATIVE = /^0{36}/
const VOTE_BYTES_MAX = 8192

function unlessAwaitingApproval(error: unknown): undefined {
  if (isBcosError(error) && error.code.startsWith('SERVICE_')) throw error
  return undefined
}

/**
 * Wraps an account without a vote of its own, so that the agent signs its votes. If the agent does not answer, the account signs, and the
 * chain gives its reason.
 */
function withAgentVotes(account: SigningAccount): SigningAccount {
  return {
    ...account,
    sign: async (fields) => {
      const { to = '', data, groupId } = fields
      if (!NATIVE.test(to) || data.length > VOTE_BYTES_MAX) return account.sign(fields)
      const call = { group: Number(groupId), to, data: toHex(data), account: account.address }
      const raw = (await alliance.signVote(call).catch(unlessAwaitingApproval))?.raw
      return raw === undefined ? account.sign(fields) : new Transaction(fromHex(raw), account.suite)
    },
  }
}

/** The outcome of a native contract: negative codes are refusals. */
export function outcomeOf(
  { code, message }: { readonly code: number; readonly message: string },
  success: string,
): Outcome {
  return code < 0
    ? { isGood: false, text: `${message} (${code})` }
    : { isGood: true, text: success }
}

function OutcomeNotice({ outcome }: Pick<Task, 'outcome'>) {
  return outcome && <p class={`notice ${outcome.isGood ? 'good' : 'bad'}`}>{outcome.text}</p>
}

function OutcomeParts({ outcome }: Pick<Task, 'outcome'>) {
  const t = useText()
  return (
    <>
      <OutcomeNotice outcome={outcome} />
      {outcome?.again !== undefined && (
        <TaskButton task={{}} text={t('sendAgainSafely')} onClick={outcome.again} />
      )}
    </>
  )
}

/** Shows the outcome of an action, in a live region that screen readers read when something appears in it. */
export function OutcomeText({ action }: { readonly action: Pick<Task, 'isBusy' | 'outcome'> }) {
  const t = useText()
  const { isBusy, outcome } = action
  return (
    <div role="status" class="outcome">
      {isBusy && <p class="empty">{t('waitingForBlock')}</p>}
      <OutcomeParts outcome={outcome} />
    </div>
  )
}

/** The outcome of a task that needs no block. */
export function TaskOutcome({ task: { outcome } }: { readonly task: Pick<Task, 'outcome'> }) {
  return (
    <div role="status">
      <OutcomeNotice outcome={outcome} />
    </div>
  )
}
