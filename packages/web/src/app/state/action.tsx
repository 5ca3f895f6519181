import { bareHex, messageOf } from '@bcos-ts/common'
import { errorCodeOf, outcomeOf as outcomeOfReceipt, resultCodeMessage } from '@bcos-ts/protocol'
import { acceptOwner, type Account, isOutcomeUnknown } from '@bcos-ts/sdk'
import { useState } from 'preact/hooks'
import { alliance } from '../net/alliance.ts'
import { useChain } from './chain.ts'
import { useText } from './language.ts'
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
  /** `work` returns what to show. */
  run(work: () => Promise<Outcome>): Promise<void>
  clear(): void
}

export interface Action extends Omit<Task, 'run'> {
  /** Signs with the account of the user. `work` returns what to show. */
  run(work: (account: Account) => Promise<Outcome>): Promise<void>
}

/** One change at a time, with its outcome. Errors are outcomes too. */
export function useTask(): Task {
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
        setOutcome(await work())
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
  const replace = async (account: Account, raw: Uint8Array): Promise<Outcome> => {
    const receipt = await client.requireSuccess(await client.replace(account, raw))
    const code = errorCodeOf(bareHex(receipt.to), receipt.output)
    const isGood = outcomeOfReceipt(bareHex(receipt.to), receipt) === 'success'
    const result = code === undefined ? t('done') : `${resultCodeMessage(code)} (${code})`
    return { isGood, text: `${result} ${receipt.transactionHash}` }
  }
  const register = async (account: Account): Promise<void> => {
    const { owner } = await alliance.registerKey({ account: account.address, group })
    if (owner !== undefined) await acceptOwner({ client, account }, owner)
  }
  const settled = (account: Account, sent: Promise<Outcome>): Promise<Outcome> =>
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
        return settled(account, work(account))
      })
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

/** A place that screen readers read when something appears in it. */
export function OutcomeText({ action }: { readonly action: Pick<Task, 'isBusy' | 'outcome'> }) {
  const t = useText()
  const { isBusy, outcome } = action
  return (
    <div role="status" class="outcome">
      {isBusy && <p class="empty">{t('waitingForBlock')}</p>}
      {outcome !== undefined && (
        <p class={`notice ${outcome.isGood ? 'good' : 'bad'}`}>{outcome.text}</p>
      )}
      {outcome?.again !== undefined && (
        <button type="button" onClick={() => void outcome.again?.()}>
          {t('sendAgainSafely')}
        </button>
      )}
    </div>
  )
}
