/**
 * The AMOP topics of one neighbour (protocol/p2p §12, protocol/amop §5). Pure functions.
 * @module
 */
import { fromUtf8, utf8 } from '@bcos-ts/common/internal'

const NEEDS_VERIFICATION = '#!$TopicNeedVerify_'
/** Matches the channel on which the subscriber of a private topic answers challenges. The capture group is that topic. */
const CHALLENGE_CHANNEL = /^#!\$VerifyChannel_(.*)_[0-9a-f]{32}$/s
const SEPARATOR = '\t'
const SEQ_MAX = 0xffff_ffff

/** Limits of a topic list, which is stored per neighbour. */
export const TOPIC_LIST_BYTES_MAX = 8_388_608
const TOPICS_MAX = 65_536

/** Whether messages may be sent to the topic. Private topics must be verified first. */
type TopicStatus = 'verifying' | 'verified' | 'failed'

export interface PeerTopics {
  /** Sequence number of this list. */
  readonly seq: number
  readonly statuses: ReadonlyMap<string, TopicStatus>
}

/** The topics of a neighbour that has sent no list yet. */
export const NO_TOPICS: PeerTopics = { seq: 0, statuses: new Map() }

/** A private topic, and the topic where its subscriber answers challenges. */
export interface Challenge {
  readonly topic: string
  readonly topicForCertificate: string
}

export function encodeTopicSeq(seq: number): Uint8Array {
  return utf8(String(seq))
}

/** The sequence number that a neighbour announces for its topic list, or `undefined` for invalid text. */
export function decodeTopicSeq(payload: Uint8Array): number | undefined {
  return payload.length > 10 ? undefined : parseSeq(fromUtf8(payload))
}

function parseSeq(text: string): number | undefined {
  const seq = /^\d{1,10}$/.test(text) ? Number(text) : Number.NaN
  return seq <= SEQ_MAX ? seq : undefined
}

/** Encodes a topic list: its number and the topics, separated by tabs. A topic that contains a tab cannot be announced. */
export function encodeTopicList(seq: number, topics: readonly string[]): Uint8Array {
  const announced = topics.filter((topic) => !topic.includes(SEPARATOR))
  return utf8([String(seq), ...announced].join(SEPARATOR))
}

/**
 * The state after a new list. A private topic keeps its status while it stays in the list. `undefined` for an invalid
 * list or one beyond the limits.
 */
export function withTopicList(known: PeerTopics, payload: Uint8Array): PeerTopics | undefined {
  if (payload.length > TOPIC_LIST_BYTES_MAX) return undefined
  const [first = '', ...topics] = fromUtf8(payload).split(SEPARATOR)
  const seq = parseSeq(first)
  if (seq === undefined || topics.length > TOPICS_MAX) return undefined
  const statuses = new Map<string, TopicStatus>()
  for (const topic of topics) {
    if (topic !== '') statuses.set(topic, known.statuses.get(topic) ?? initialStatus(topic))
  }
  return { seq, statuses }
}

function initialStatus(topic: string): TopicStatus {
  return topic.startsWith(NEEDS_VERIFICATION) ? 'verifying' : 'verified'
}

/** The topics of a neighbour after the verification of one of them. The result counts only while that topic waits for it. */
export function withVerification(known: PeerTopics, topic: string, isGood: boolean): PeerTopics {
  if (known.statuses.get(topic) !== 'verifying') return known
  const statuses = new Map(known.statuses)
  statuses.set(topic, isGood ? 'verified' : 'failed')
  return { seq: known.seq, statuses }
}

export function isVerified(known: PeerTopics, topic: string): boolean {
  return known.statuses.get(topic) === 'verified'
}

export function verifiedTopics(known: PeerTopics): string[] {
  return [...known.statuses.keys()].filter((topic) => isVerified(known, topic))
}

/**
 * Topics that wait for verification. C++ nodes match any topic with the same beginning and confuse `T` with `T2`. Here
 * the random suffix must follow immediately.
 */
export function openChallenges(known: PeerTopics): Challenge[] {
  const channels = new Map<string, string>()
  for (const channel of known.statuses.keys()) {
    const topic = CHALLENGE_CHANNEL.exec(channel)?.[1]
    if (topic !== undefined && !channels.has(topic)) channels.set(topic, channel)
  }
  return [...known.statuses].flatMap(([topic, status]) => {
    const topicForCertificate = status === 'verifying' ? channels.get(topic) : undefined
    return topicForCertificate === undefined ? [] : { topic, topicForCertificate }
  })
}
