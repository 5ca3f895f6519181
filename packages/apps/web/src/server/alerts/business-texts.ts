/**
 * The sentences about receipts, payments, offers and documents, with and without what is confidential.
 * @module
 */
import {
  type Document,
  type Message,
  moneyText,
  type Offer,
  type Operation,
  type Payment,
  type Transfer,
} from '@bcos-ts/service/internal'
import { type Language, type Pair, pick } from './texts.ts'

const OPERATIONS: Readonly<Record<Operation['kind'], Pair>> = {
  openAccount: ['Opening an account', '开立账户'],
  createAsset: ['Creating an asset', '创建资产'],
  redeem: ['Redeeming money', '赎回'],
  issue: ['Issuing money', '发行'],
  pay: ['A payment', '付款'],
  linkAsset: ['Linking an asset', '关联资产'],
  transfer: ['Ordering a transfer to another group', '发起跨群组转账'],
  endTransfer: ['Ending a transfer', '了结跨群组转账'],
  payList: ['Approving a list of payments', '批准付款清单'],
  sendDocument: ['Sending a document', '发送文档'],
  createReceivable: ['Creating a receivable', '登记应收账款'],
  confirmReceivable: ['Confirming a receivable', '确认应收账款'],
  shareReceivable: ['Showing the terms of a receivable', '出示应收账款条款'],
  repayReceivable: ['Repaying a receivable', '偿还应收账款'],
  rejectReceivable: ['Rejecting a receivable', '拒绝应收账款'],
  cancelReceivable: ['Cancelling a receivable', '作废应收账款'],
  makeOffer: ['An offer', '要约'],
  acceptOffer: ['Accepting an offer', '接受要约'],
  releaseOffer: ['Releasing an offer', '解除要约'],
  deploy: ['Deploying a contract', '部署合约'],
  call: ['Calling a contract', '调用合约'],
  setApprovalRule: ['Changing the approval rule', '修改复核规则'],
  unreadable: ['An operation', '操作'],
  vote: ['A vote of the member', '本机构的投票'],
}

type Money = (amount: string | undefined, asset: string) => string

/**
 * The sentence for a message of the service, which words the full English sentences itself. Without `isFull`, a sentence has only what the
 * chain shows to all members.
 */
export function businessText(language: Language, message: Message, isFull: boolean): string {
  if (isFull && language === 'en') return message.text
  const { operation, payment, offer, document, transfer } = message
  const money: Money = (amount, asset) =>
    isFull && amount !== undefined ? moneyText(amount, asset) : asset
  const pair =
    (operation && receiptText(operation, money)) ??
    (payment && paymentText(payment, money)) ??
    (offer && offerText(offer, message.id.startsWith('release-'), money)) ??
    (document && documentText(document, isFull)) ??
    (transfer && transferText(transfer, money)) ??
    receivableText(message)
  return pair === undefined
    ? message.kind
    : pick(language, pair) + pick(language, issuerText(message)) + referenceText(message, isFull)
}

/** The reference of a payment as the end of a full sentence. It is in Chinese, because only a Chinese sentence gets here with `isFull`. */
const referenceText = ({ payment }: Message, isFull: boolean): string =>
  isFull && payment?.reference !== undefined ? `，备注：${JSON.stringify(payment.reference)}` : ''

function issuerText({ operation, payment, offer }: Message): Pair {
  const issuer = operation?.terms.issuer ?? (payment ?? offer)?.issuer?.name
  return issuer === undefined ? ['', ''] : [` (issued by ${issuer})`, `（发行方：${issuer}）`]
}

function receiptText({ kind, terms, state }: Operation, money: Money): Pair {
  const [en, zh] = OPERATIONS[kind]
  const totals = terms.batch?.totals.map(({ dueAmount, asset }) => money(dueAmount, asset)) ?? []
  const facts = [terms.to, terms.asset && money(terms.amount, terms.asset), ...totals].filter(
    Boolean,
  )
  const outcome = state === 'succeeded' ? '成功' : '未生效'
  return facts.length === 0
    ? [`${en}: ${state}`, `${zh}：${outcome}`]
    : [`${en} (${facts.join(', ')}): ${state}`, `${zh}（${facts.join('，')}）：${outcome}`]
}

function paymentText({ from, to, amount, asset }: Payment, money: Money): Pair {
  const sum = money(amount, asset)
  if (to === undefined) return [`${from?.name} has redeemed ${sum}`, `${from?.name} 赎回了 ${sum}`]
  return [
    `${to?.name} has received ${sum} from ${from?.name ?? 'the issuer'}`,
    `${to?.name} 收到 ${from?.name ?? '发行方'} 的付款：${sum}`,
  ]
}

const STATES = { waiting: '在途', delivered: '已到账', returned: '已退回' }

/** The sentence about a transfer to another group. It names no receiver, because only the transfer's readers know that. */
function transferText({ amount, asset, toGroup, state }: Transfer, money: Money): Pair {
  const sum = money(amount, asset)
  return [
    `A transfer of ${sum} to the group ${toGroup} is ${state}`,
    `转往群组 ${toGroup} 的 ${sum} ${STATES[state]}`,
  ]
}

function offerText({ from, to, amount, asset }: Offer, hasEnded: boolean, money: Money): Pair {
  const sum = money(amount, asset)
  return hasEnded
    ? [`The offer of ${sum} to ${to.name} has ended`, `向 ${to.name} 的要约已结束：${sum}`]
    : [`${from.name} offers ${sum}`, `${from.name} 发来要约：${sum}`]
}

const ENDINGS: Readonly<Record<string, string>> = {
  repaid: '已还款',
  rejected: '已被拒绝',
  cancelled: '已作废',
}

function receivableText({ receivable, buyer }: Message): Pair | undefined {
  if (receivable === undefined) return undefined
  const { number, state = '' } = receivable
  return buyer === undefined
    ? [`Receivable ${number} is ${state}`, `${number} 号应收账款${ENDINGS[state]}`]
    : [
        `Receivable ${number} was sold to ${buyer.name}`,
        `${number} 号应收账款已转让给 ${buyer.name}`,
      ]
}

function documentText({ sender, name }: Document, isFull: boolean): Pair {
  const shown = isFull && name !== undefined ? ` ${JSON.stringify(name)}` : ''
  return [`${sender.name} has sent a document${shown}`, `${sender.name} 发来文档${shown}`]
}
