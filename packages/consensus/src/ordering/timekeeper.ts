import { bytesToText } from '@bcos-ts/common'
import type { Times } from './bundle.ts'
import type { Context } from './context.ts'
import type { GroupTime } from './group-time.ts'
import { HEARTBEAT_MS } from './heartbeat.ts'
import type { KeptCalls } from './kept-calls.ts'
import type { LogState } from './log-state.ts'
import { emptyVote } from './member-votes.ts'
import type { Propose } from './outbox.ts'
import type { Progress } from './progress.ts'
import { KEEP_MS_MAX } from './timeouts.ts'
import { DEADLINE_PREFIX } from './used-keys.ts'

/** The shortest round of the group's time. A quarter of `keyMs` replaces it if that is less. */
const ROUND_MS = 60_000
/** The greatest value of a clock that a receiver decodes. */
const CLOCK_MS_MAX = 2 ** 48 - 1
/** When its idempotency keys fill this fraction of their limit in format 2, a member begins format 3 without waiting for a minority. */
const NEARLY_FULL = 7 / 8
const HALF_FULL = `The idempotency keys of this member fill half of its room, and are kept for good. Begin new keys with ${DEADLINE_PREFIX} and a deadline, or its calls will be refused`

export interface TimekeeperInit {
  readonly context: Context
  readonly kept: KeptCalls
  readonly progress: Progress
  readonly state: () => LogState
  readonly propose: Propose
}

/**
 * Supplies the times in the metadata of this member's bundles. While calls with idempotency keys arrive, it also sends bundles without a
 * value, only to report these times.
 */
export class Timekeeper {
  readonly #init: TimekeeperInit
  /** The round of the group's time that delivery had reached at the last heartbeat, and the heartbeats since the first one in that round. */
  #measured: { readonly round: number; beats: number } | undefined
  #checked = { keys: 0, deadlines: 0 }
  #isReporting = false
  /** The clock that this member puts into bundles of format 2, where it stands still. */
  #stoppedMs: number | undefined

  constructor(init: TimekeeperInit) {
    this.#init = init
  }

  times(): Times {
    const { context, kept, progress } = this.#init
    const clockMs = this.#clockMs()
    const publicKey = context.keyring.get(context.self)!.key
    if (progress.allowsLastingKeys(kept.fillOf(publicKey) >= NEARLY_FULL)) {
      const report = { round: this.#measured?.round ?? 0, lengthMs: this.#roundMs() }
      return { clockMs, keepMs: context.timeouts.keyMs, report }
    }
    // In format 2, each step of this clock ages keys. So it stands still, and the keys last until format 3.
    this.#stoppedMs = kept.agingClockOf(publicKey) ?? this.#stoppedMs ?? clockMs
    return { clockMs: this.#stoppedMs, keepMs: KEEP_MS_MAX, report: undefined }
  }

  onHeartbeat(): void {
    const { context, kept, state, propose } = this.#init
    const { time } = kept
    if (time === undefined) return
    if (this.#measured?.round === time.round) this.#measured.beats++
    else this.#measured = { round: time.round, beats: 0 }
    const publicKey = state().members.get(context.self)?.key
    const isDue = publicKey !== undefined && this.#isReportDue(time, publicKey)
    this.#checked = { ...kept.checked }
    if (publicKey !== undefined && kept.fillOf(publicKey) >= 0.5) context.warnOnce(HALF_FULL)
    if (!isDue || this.#isReporting) return
    const settle = (): void => void (this.#isReporting = false)
    const entry = { bytes: emptyVote(), isVote: true, settle }
    this.#isReporting = propose(entry) === undefined
  }

  /** Whether this member should report its times. Only a call makes a report due, so an idle group writes nothing. */
  #isReportDue(time: GroupTime, publicKey: Uint8Array): boolean {
    const { keys, deadlines } = this.#init.kept.checked
    const { clockMs, roundMs } = time.reportOf(bytesToText(publicKey))
    if (keys > this.#checked.keys && roundMs === 0 && this.#roundMs() > 0) return true
    return deadlines > this.#checked.deadlines && Math.abs(this.#clockMs() - clockMs) > ROUND_MS
  }

  /** The length of the measured round, or 0 while it is too short. A restart or a suspension only makes it seem shorter. */
  #roundMs(): number {
    const { keyMs, stretch } = this.#init.context.timeouts
    const ms = Math.floor((this.#measured?.beats ?? 0) * HEARTBEAT_MS * stretch)
    return ms >= Math.min(ROUND_MS, keyMs / 4) ? ms : 0
  }

  #clockMs(): number {
    const nowMs = Math.floor(this.#init.context.timeouts.timeOfDay.nowMs())
    return nowMs > 0 ? Math.min(nowMs, CLOCK_MS_MAX) : 0
  }
}
