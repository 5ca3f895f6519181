/**
 * The sentences of alerts, in English and Chinese.
 * @module
 */
import { withoutBidi } from '@bcos-ts/common/internal'
import type { IndexedEvent } from '@bcos-ts/protocol/internal/ports'
import type { Trouble } from './watcher.ts'

export type Language = 'en' | 'zh'
export type Pair = readonly [en: string, zh: string]

export const pick = (language: Language, [en, zh]: Pair): string => (language === 'zh' ? zh : en)

const STOPS: Readonly<Record<string, Pair>> = {
  quorum: ['too few sealers are online', '在线的共识节点不足'],
  stalled: ['transactions wait, and no block is made', '有交易在等待，但没有出块'],
  off: ['the node does not run it', '本节点未运行该群组'],
}

function sentenceOf({ kind, subject, reason = '' }: Trouble): Pair {
  if (kind === 'offlineMember') return [`${subject} is offline`, `${subject} 已离线`]
  if (kind === 'expiringCertificate') {
    return [
      `Renew a certificate (${subject}): ${reason}`,
      `请更新证书（${subject}），有效期至 ${/\d{4}-\d\d-\d\d/.exec(reason)?.[0] ?? reason}`,
    ]
  }
  if (kind === 'waitingRequest') {
    if (reason === 'newKey')
      return [
        `Somebody asks to replace the root key of ${subject}`,
        `有人申请更换 ${subject} 的根密钥`,
      ]
    return reason === 'join'
      ? [`${subject} asks to join and waits for your vote`, `${subject} 申请加入，等待本机构投票`]
      : [`The group ${subject} waits for your answer`, `群组 ${subject} 等待本机构答复`]
  }
  const [en, zh] = STOPS[reason] ?? []
  if (en === undefined) return ['The node does not answer', '节点没有响应']
  return [`Group ${subject} has stopped: ${en}`, `群组 ${subject} 已停止：${zh}`]
}

export function troubleText(language: Language, trouble: Trouble, state: 'begin' | 'end'): string {
  return (
    pick(language, state === 'end' ? ['Resolved: ', '已解除：'] : ['', '']) +
    pick(language, sentenceOf(trouble))
  )
}

export function eventText(language: Language, group: number, event: IndexedEvent): string {
  const { contract, transactionHash } = event
  const values = (event.arguments ?? []).map(
    ({ name, value }) => `${name}: ${JSON.stringify(value)}`,
  )
  const call = withoutBidi(`${event.event ?? event.topics[0] ?? ''}(${values.join(', ')})`)
  return pick(language, [
    `Event of ${contract} in group ${group}, transaction ${transactionHash}: ${call}`,
    `群组 ${group} 中合约 ${contract} 的事件，交易 ${transactionHash}：${call}`,
  ])
}

export function replacedBlocksText(language: Language, group: number): string {
  return pick(language, [
    `Blocks of group ${group} were replaced. Earlier messages may be undone, and others may be missing. Compare your books with a statement.`,
    `群组 ${group} 的部分区块已被替换。此前的消息可能已失效，也可能有消息缺失。请用对账单核对账目。`,
  ])
}

export function testText(language: Language): string {
  return pick(language, ['This is a test.', '这是一条测试消息。'])
}

/** The sentence that counts further events. `blocks` has the block of each event, in order. */
export function moreEventsText(language: Language, blocks: readonly number[]): string {
  const [count, from, to] = [blocks.length, blocks[0], blocks.at(-1)]
  return pick(language, [
    `Further events in blocks ${from} to ${to}: ${count}. The page Audit lists them.`,
    `区块 ${from} 至 ${to} 中还有 ${count} 个事件，详见“审计”页面。`,
  ])
}

export function moreBusinessText(language: Language, count: number): string {
  return pick(language, [
    `Further receipts, payments, offers and documents: ${count}. The web console lists them.`,
    `另有 ${count} 条回执、收款、要约或文档消息，详见网页控制台。`,
  ])
}

/** The sentence that replaces a text which the chat has refused. `block` is given if the message was about an event. */
export function refusedText(language: Language, time: string, block: number | undefined): string {
  const when = `${time.slice(0, 16).replace('T', ' ')} UTC`
  return pick(
    language,
    block === undefined
      ? [
          `The chat has refused the text of a message of ${when}. Look at the web console.`,
          `群聊拒收了 ${when} 的一条消息的内容，请查看网页控制台。`,
        ]
      : [
          `The chat has refused the text of an event in block ${block}. The page Audit lists it.`,
          `群聊拒收了区块 ${block} 中一个事件的内容，详见“审计”页面。`,
        ],
  )
}

export function busyRobotText(language: Language): string {
  return pick(language, [
    'the robot takes no more messages now; try again in a minute',
    '机器人已达到发送频率上限，请一分钟后重试',
  ])
}
