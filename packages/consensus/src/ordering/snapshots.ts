import {
  decodeList,
  encodeBytes,
  encodeInteger,
  encodeList,
  type NodeId,
} from '@bcos-ts/protocol/internal'
import { InvalidOrdererError, StoreDamagedError } from '../errors.ts'
import type { Application } from './application.ts'
import type { Origin } from './backup.ts'
import type { AppliedBatch, BatchLog } from './batch-log.ts'
import { Checkpoints } from './checkpoints.ts'
import type { Background, Context } from './context.ts'
import type { Delivery } from './delivery.ts'
import type { Heartbeat } from './heartbeat.ts'
import type { FormattedSnapshots } from './init.ts'
import type { Links } from './links.ts'
import { CHANGE_PREFIX, type MemberHistory } from './member-history.ts'
import { OrdererMessage } from './messages.ts'
import type { ResultCheck } from './result-check.ts'
import { Retention } from './retention.ts'
import { SnapshotDownload } from './snapshot-download.ts'
import { INDEX_KEY, SnapshotStore } from './snapshot-store.ts'
import {
  type Certificate,
  certificateOf,
  decodeSignedManifest,
  encodeCertificate,
  verifyCertificate,
} from './snapshot.ts'
import type { MemberStatus } from './status.ts'

export const DAMAGED_SNAPSHOT =
  'The stored snapshot is damaged. This member keeps its votes and its log, and delivers values again when it has fetched a snapshot from the others'

export interface SnapshotsInit {
  readonly context: Context
  readonly options: FormattedSnapshots | undefined
  readonly application: Application
  readonly delivery: Delivery
  readonly log: BatchLog
  readonly history: MemberHistory
  readonly links: Links
  readonly background: Background
  readonly resultCheck: ResultCheck
  /** Called when the log continues after a fetched snapshot. */
  readonly onInstalled: () => void
}

/** Takes, stores, serves and fetches snapshots, and drops the log before them. */
export class Snapshots {
  readonly #init: SnapshotsInit
  readonly #store: SnapshotStore
  readonly #checkpoints: Checkpoints
  readonly #retention: Retention
  /** The newest verified offer. A download begins at the next heartbeat, so that an old offer does not win by speed. */
  #offer: Certificate | undefined
  #download: SnapshotDownload | undefined
  /** The newest certified snapshot of this member, until its write begins. */
  #unstored: { readonly certificate: Certificate; readonly data: Uint8Array } | undefined
  #isStoring = false

  constructor(init: SnapshotsInit) {
    const { context, links, options, resultCheck } = init
    this.#init = init
    this.#store = new SnapshotStore(context)
    this.#retention = new Retention(links)
    this.#checkpoints = new Checkpoints({
      context,
      links,
      every: options?.every,
      onFailure: ({ details }) => resultCheck.stopForSnapshot(details.position, details.members),
      onCertified: (certificate, data) => {
        this.#unstored = { certificate, data }
        this.#storeAndDrop()
      },
    })
  }

  /** The batch of the snapshot that this member fetches, or 0. */
  get downloading(): number {
    return this.#download?.certificate.header.number ?? 0
  }

  /** Whether this member fetches a snapshot, or waits for the offer of one. */
  get isNeeded(): boolean {
    return this.#download !== undefined || this.#init.delivery.lacksState
  }

  /** Whether a snapshot is arriving that replaces the next batches. */
  get replacesLog(): boolean {
    return this.downloading > this.#init.log.head && this.#download?.isStalled === false
  }

  status(): Pick<MemberStatus, 'snapshotPosition' | 'snapshotFormat' | 'download'> {
    const download = this.#download
    const totalParts = download?.certificate.partHashes.length ?? 0
    return {
      snapshotPosition: this.#store.newest?.state.position ?? 0,
      snapshotFormat: this.#store.newest?.state.snapshotFormat ?? 0,
      download: download && { parts: totalParts - download.missingParts, totalParts },
    }
  }

  /** Gives the stored snapshot to the application, unless the log has passed it. Throws for a damaged store. */
  async open(): Promise<void> {
    const { context, log, history, application, delivery } = this.#init
    this.#store.open()
    const { newest } = this.#store
    if (newest === undefined || newest.header.number <= log.head) return
    if (newest.state.changes > history.changes)
      throw new StoreDamagedError(`${CHANGE_PREFIX}${history.changes + 1}`, 'missing')
    const members = history.membersAfter(newest.header.number)
    if (!verifyCertificate(newest, members, context))
      throw new StoreDamagedError(INDEX_KEY, 'damaged')
    application.requireSnapshots()
    const data = this.#store.read(newest)
    if (data === undefined && history.latest().every((id) => id === context.self))
      throw new StoreDamagedError(`${INDEX_KEY}/${newest.header.number}/…`, 'damaged')
    await log.skipTo(newest, async () => {
      if (data !== undefined) return this.#load(newest, data)
      delivery.lacksState = true
      context.warn(DAMAGED_SNAPSHOT)
    })
  }

  /** Begins the log with a backup, unless a snapshot has replaced that. Call it after {@link open}. */
  async beginWith(origin: Origin): Promise<void> {
    const { log, application, delivery } = this.#init
    if (this.#store.newest !== undefined) return
    if (log.record(1) !== undefined)
      throw new InvalidOrdererError(
        'its log has begun without a backup; give all members a new name and an empty store',
      )
    if (log.head > 0) return
    const { header, state } = origin
    const run = async (): Promise<void> => {
      const about = { position: state.position, format: state.snapshotFormat }
      await application.load({ ...origin, data: origin.data.slice() }, about)
      await this.#checkpoints.propose(origin, header, state)
    }
    this.#store.beginAfterBackup()
    await log.skipTo(origin, async () => delivery.addSnapshot({ batch: 1, state, run }))
  }

  /** Takes a snapshot if one is due. Call it when the application has all values of a batch. */
  async afterBatch({ header, before, after }: AppliedBatch): Promise<void> {
    const { context, options, application } = this.#init
    if (options === undefined || !this.#checkpoints.isDue(before, after)) return
    const format = after.snapshotFormat
    if (format < application.formats[0]!) {
      const problem = `This member takes no snapshots, because the group still uses their format ${format}`
      return context.warnOnce(problem, 'start all voters with a newer one in snapshots.formats')
    }
    await this.#checkpoints.propose(await application.save(format), header, after)
  }

  onHeartbeat(): void {
    const { context, links } = this.#init
    this.#checkpoints.sendVotes()
    this.#retention.onHeartbeat(this.#store.newest?.header.number ?? 0)
    this.#storeAndDrop()
    const offer = this.#offer
    const offered = offer?.header.number ?? 0
    const isReplaced = this.#download?.isStalled === true && offered > this.downloading
    if (!this.#isOfUse(this.downloading) || isReplaced) this.#download = undefined
    if (this.#download === undefined && offer !== undefined && this.#isOfUse(offered)) {
      context.logger.info('Fetching a snapshot', {
        position: offer.state.position,
        bytes: offer.size,
      })
      this.#download = new SnapshotDownload(offer, context, links)
      this.#installIfComplete()
    }
    this.#download?.onHeartbeat()
  }

  /**
   * Keeps what another member needs. That member is offered the newest snapshot if this one has dropped its next batch, or the snapshot
   * that it fetches.
   */
  onRequest(from: NodeId, { next, downloading }: Heartbeat): void {
    const newest = this.#store.newest?.header.number ?? 0
    const needsSnapshot = next < this.#store.firstBatch
    const offered = this.#store.has(downloading) ? downloading : newest
    const snapshot = needsSnapshot ? offered : undefined
    this.#retention.note(from, {
      firstBatch: needsSnapshot ? (downloading || newest) + 1 : next,
      snapshot,
    })
    if (needsSnapshot && offered !== downloading) this.#sendOffer(from)
  }

  /** Counts a vote for a snapshot. A member that still votes for the newest stored one has missed some votes, and is offered it. */
  onVote(payload: Uint8Array, from: NodeId): void {
    const batch = this.#checkpoints.onVote(payload, from)
    if (batch === this.#store.newest?.header.number) this.#sendOffer(from)
  }

  /** Handles a member's offer of a snapshot. Throws a typed error for malformed bytes, as the other handlers of messages do. */
  onOffer(payload: Uint8Array): void {
    const { context, history, application, background } = this.#init
    const offer = decodeSignedManifest(payload, context)
    const batch = offer.header.number
    this.#checkpoints.onCertificate(offer)
    if (!this.#isOfUse(batch) || batch <= (this.#offer?.header.number ?? 0)) return
    const signed = verifyCertificate(offer, history.membersAfter(batch), context)
    const verified = signed && certificateOf(signed, context)
    if (verified === undefined || verified.state.changes > history.changes) return
    if (this.#init.options !== undefined) this.#offer = verified
    else background('fetching a snapshot', async () => void application.requireSnapshots())
  }

  onPartRequest(payload: Uint8Array, from: NodeId): void {
    const items = decodeList(payload, 2)
    const place = [items.number(0), items.number(1)] as const
    const part = this.#init.links.hasRoomFor(from) ? this.#store.part(...place) : undefined
    if (part === undefined) return
    const answer = encodeList([...place.map(encodeInteger), encodeBytes(part)])
    this.#init.links.post([from], OrdererMessage.part, answer)
  }

  onPart(payload: Uint8Array, from: NodeId): void {
    if (this.#download === undefined || this.#download.missingParts === 0) return
    this.#download.onPart(payload, from)
    this.#installIfComplete()
  }

  /** Whether the snapshot after this batch is ahead of the log, or can replace a damaged one. */
  #isOfUse(batch: number): boolean {
    const { log, delivery } = this.#init
    return delivery.lacksState ? batch >= this.#store.newest!.header.number : batch > log.head
  }

  #sendOffer(to: NodeId): void {
    const { newest } = this.#store
    if (newest === undefined) return
    this.#init.links.post([to], OrdererMessage.snapshotOffer, encodeCertificate(newest))
  }

  #installIfComplete(): void {
    if (this.#download?.missingParts !== 0) return
    const { certificate, data } = this.#download
    const { log, background, onInstalled } = this.#init
    background('storing a snapshot', async () => {
      await log.skipTo(certificate, async () => {
        if (!this.#isOfUse(certificate.header.number)) return
        await this.#store.add(certificate, data, log.head)
        this.#load(certificate, data)
      })
      if (this.#download?.data === data) this.#download = undefined
      // Forget any newer offer. The other members have kept the log after the installed snapshot, so a newer snapshot is needed only if
      // they offer it again.
      this.#offer = undefined
      onInstalled()
    })
  }

  #load(certificate: Certificate, data: Uint8Array): void {
    const { context, application, delivery } = this.#init
    const { state, callsSize } = certificate
    const { position } = state
    const run = async (): Promise<void> => {
      await application.load({ data, callsSize }, { position, format: state.snapshotFormat })
      this.#checkpoints.onLoaded(certificate)
      context.logger.info('Snapshot loaded', { position })
    }
    delivery.addSnapshot({ batch: certificate.header.number, state, run })
  }

  /**
   * Stores the newest certified snapshot, and drops the log before it. One write runs at a time, so a slow store skips snapshots instead of
   * collecting them in memory.
   */
  #storeAndDrop(): void {
    if (this.#isStoring || this.#init.options === undefined) return
    this.#isStoring = true
    this.#init.background('storing a snapshot', async () => {
      do {
        const { certificate, data } = this.#unstored ?? {}
        this.#unstored = undefined
        if (certificate && data) await this.#store.add(certificate, data, this.#init.log.head)
        await this.#store.drop(this.#retention.firstBatch(), this.#retention.snapshots())
      } while (this.#unstored !== undefined)
      this.#isStoring = false
    })
  }
}
