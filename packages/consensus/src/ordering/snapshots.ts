import { decodeList, encodeBytes, encodeInteger, encodeList, type NodeId } from '@bcos-ts/protocol'
import type { Application } from './application.ts'
import type { BatchLog } from './batch-log.ts'
import { Checkpoints } from './checkpoints.ts'
import type { Context } from './context.ts'
import type { OrdererSnapshots, ReplicaStatus } from './init.ts'
import { type Links, OrdererMessage } from './links.ts'
import type { LogState } from './log-state.ts'
import type { MemberHistory } from './member-history.ts'
import { Retention } from './retention.ts'
import { SnapshotDownload } from './snapshot-download.ts'
import { SnapshotStore } from './snapshot-store.ts'
import {
  type Certificate,
  decodeCertificate,
  encodeCertificate,
  verifyCertificate,
} from './snapshot.ts'

export interface SnapshotsInit {
  readonly context: Context
  readonly options: OrdererSnapshots | undefined
  readonly application: Application
  readonly log: BatchLog
  readonly history: MemberHistory
  readonly links: Links
  /** Runs a task beside the protocol. Its failure stops the member. */
  readonly background: (action: string, task: () => Promise<void>) => void
  readonly onFailure: (error: Error) => void
  /** The log now continues after a fetched snapshot. */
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
    const { context, links, options, onFailure } = init
    this.#init = init
    this.#store = new SnapshotStore(context)
    this.#retention = new Retention(links)
    this.#checkpoints = new Checkpoints({
      context,
      links,
      every: options?.every,
      onFailure,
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

  status(): Pick<ReplicaStatus, 'snapshotPosition' | 'download'> {
    const download = this.#download
    const totalParts = download?.certificate.partHashes.length ?? 0
    return {
      snapshotPosition: this.#store.newest?.state.position ?? 0,
      download: download && { parts: totalParts - download.missingParts, totalParts },
    }
  }

  /** Gives the stored snapshot to the application, unless the log has passed it. */
  async open(): Promise<void> {
    this.#store.open()
    const { newest } = this.#store
    if (newest === undefined) return
    await this.#init.log.skipTo(newest, () => this.#load(newest, this.#store.read(newest)))
  }

  /** Takes a snapshot if one is due. Call it when the application has all values of a batch. */
  async afterBatch(before: LogState): Promise<void> {
    const { options, log, application } = this.#init
    if (options === undefined || !this.#checkpoints.isDue(before, log.state)) return
    await this.#checkpoints.propose(await application.save(), log.last.block.header, log.state)
  }

  onHeartbeat(): void {
    const { context, links, log } = this.#init
    this.#checkpoints.sendVote()
    this.#retention.onHeartbeat(this.#store.newest?.header.number ?? 0)
    this.#storeAndDrop()
    const offer = this.#offer
    const offered = offer?.header.number ?? 0
    const isReplaced = this.#download?.isStalled === true && offered > this.downloading
    if (this.downloading <= log.head || isReplaced) this.#download = undefined
    if (this.#download === undefined && offer !== undefined && offered > log.head) {
      context.logger.info('Fetching a snapshot', {
        position: offer.state.position,
        bytes: offer.size,
      })
      this.#download = new SnapshotDownload(offer, context, links)
      this.#installIfComplete()
    }
    this.#download?.onHeartbeat()
  }

  /** A member has asked for a batch, and has got it if `isServed`. Otherwise it may need a snapshot. */
  onRequest(from: NodeId, request: { next: number; downloading: number; isServed: boolean }): void {
    const { next, downloading, isServed } = request
    const newest = this.#store.newest?.header.number ?? 0
    const needsSnapshot = !isServed && next <= newest
    const snapshot = needsSnapshot ? downloading || newest : undefined
    this.#retention.note(from, {
      firstBatch: snapshot === undefined ? next : snapshot + 1,
      snapshot,
    })
    if (needsSnapshot) this.#sendOffer(from)
  }

  /** A member that still votes for the newest snapshot has missed some votes. */
  onVote(payload: Uint8Array, from: NodeId): void {
    const batch = this.#checkpoints.onVote(payload, from)
    if (batch === this.#store.newest?.header.number) this.#sendOffer(from)
  }

  /** Throws a typed error for malformed bytes, as the other handlers of messages do. */
  onOffer(payload: Uint8Array): void {
    const { context, history, log, application, background } = this.#init
    const offer = decodeCertificate(payload, context)
    const batch = offer.header.number
    this.#checkpoints.onCertificate(offer)
    if (batch <= Math.max(log.head, this.#offer?.header.number ?? 0)) return
    if (offer.state.changes > history.changes) return
    const verified = verifyCertificate(offer, history.membersAfter(batch), context)
    if (verified === undefined) return
    if (this.#init.options !== undefined) this.#offer = verified
    else background('fetching a snapshot', async () => void application.requireSnapshots())
  }

  onPartRequest(payload: Uint8Array, from: NodeId): void {
    const items = decodeList(payload, 2)
    const place = [items.number(0), items.number(1)] as const
    const part = this.#store.part(...place)
    if (part === undefined) return
    const answer = encodeList([...place.map(encodeInteger), encodeBytes(part)])
    this.#init.links.post([from], OrdererMessage.part, answer)
  }

  onPart(payload: Uint8Array, from: NodeId): void {
    if (this.#download === undefined || this.#download.missingParts === 0) return
    this.#download.onPart(payload, from)
    this.#installIfComplete()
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
        await this.#store.add(certificate, data, log.head)
        await this.#load(certificate, data)
      })
      if (this.#download?.data === data) this.#download = undefined
      onInstalled()
    })
  }

  async #load(certificate: Certificate, data: Uint8Array): Promise<void> {
    await this.#init.application.load(data)
    this.#checkpoints.onLoaded(certificate)
    this.#init.context.logger.info('Snapshot loaded', { position: certificate.state.position })
  }

  /** One write runs at a time, so a slow store skips snapshots instead of collecting them in memory. */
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
