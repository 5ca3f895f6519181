import { bareHex, fromHex, isBcosError, messageOf, toHex } from '@bcos-ts/common/internal'
import {
  errorCodeOf,
  outcomeOf as outcomeOfReceipt,
  resultCodeMessage,
  Transaction,
} from '@bcos-ts/protocol/internal'
import { acceptOwner, isOutcomeUnknown, type SigningAccount } from '@bcos-ts/sdk'
import { useState } from 'preact/hooks'
import { alliance } from '../net/alliance.ts'
import { useChain } from './chain.ts'
import { useText } from './language.ts'
import { useHasRole } from './role.tsx'
import { useSigner } from './signer.tsx'

export interface Outcome {
  readonly isGood: boolean
  readonly text: string
  /** After an unknown outcome: sends a replacement with the same nonce. */
  readonly again?: () => Promise<void>
}

export interface Task {
  readonly isBusy: boolean
  readonly outcome: Outcome | undefined
  /** `work` returns what to show, unless that is only "Done". */
  readonly run: (work: () => Promise<Outcome | void>) => Promise<void>
  clear(): void
}

export interface Action extends Omit<Task, 'run'> {
  /** Signs with the account of the user. `work` returns what to show. */
  run(work: (account: SigningAccount) => Promise<Outcome>): Promise<void>
}

/** One change at a time, with its outcome. Errors are outcomes too. */
export function useTask(): Task {
  const t = useText()
  const [isBusy, setBusy] = useState(false)
  const [outcome, setOutcome] = useState<Outcome>()
  return {
    isBusy,
    outcome,
    clear: () => setOutcome(undefined),
    run: async (work) => {
      setBusy(true)
      setOutcome(undefined)
      try {
        setOutcome((await work()) ?? { isGood: true, text: t('done') })
      } catch (error) {
        setOutcome({ isGood: false, text: messageOf(error) })
      } finally {
        setBusy(false)
      }
    },
  }
}

/** A task that the user signs with a key of this browser. */
export function useAction(): Action {
  const signer = useSigner()
  const task = useTask()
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
        again: () => task.run(() => settled(account, replace(account, raw))),
      }
    })
  return {
    ...task,
    run: async (work) => {
      const account = await signer.request()
      if (account === undefined) return
      await task.run(async () => {
        // After a failure the chain decides and gives its reason. Another member may have registered the account.
        if (hasAlliance) await register(account).catch(() => {})
        return settled(account, work(mayVote ? withAgentVotes(account) : account))
      })
    },
  }
}

/** Only native contracts count votes, and no vote is longer than this. */
const NATIVE = /^0{36}/
const VOTE_BYTES_MAX = 8192

function unlessAwaitingApproval(error: unknown): undefined {
  if (isBcosError(error) && error.code.startsWith('SERVICE_')) throw error
  return undefined
}

/** The agent signs the votes of an account that has none. If it does not answer, the chain gives its reason. */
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

/** A place that screen readers read when something appears in it. */
export function OutcomeText({ action }: { readonly action: Pick<Task, 'isBusy' | 'outcome'> }) {
  const t = useText()
  const { isBusy, outcome } = action
  return (
    <div role="status" class="outcome">
      {isBusy && <p class="empty">{t('waitingForBlock')}</p>}
      <OutcomeNotice outcome={outcome} />
      {outcome?.again !== undefined && (
        <button type="button" onClick={() => void outcome.again?.()}>
          {t('sendAgainSafely')}
        </button>
      )}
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
