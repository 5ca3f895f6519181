/**
 * What the service says about invoices and offers, in the words of the pages. `invoices.ts` words the stops that have facts.
 * @module
 */
import type { InvoiceReason } from '@bcos-ts/service/internal'
import type { Texts } from '../state/translator.ts'

const OTHER_AMOUNT = [
  'This differs from the amount of the invoice. Reload the page, and read the invoice again.',
  '这与发票金额不符。请刷新页面，重新核对发票。',
] as const
const ENDED_OFFER = ['This offer has ended.', '该要约已结束。'] as const
const NO_FILE = [
  'The file of this invoice has not arrived, or is erased. Try again later, or ask its sender.',
  '这张发票的文件尚未送达或已被删除。请稍后重试，或联系发送方。',
] as const
const UNREADABLE = [
  'Your organisation cannot read this invoice yet. Ask its owner to press “Share the terms”.',
  '本机构还无法查看这张发票，请持有人点击“出示条款”。',
] as const
const COPY = [
  'Your organisation has confirmed the same invoice as receivable {receivable}, or is doing so. Reject this copy.',
  '本机构已经或正在确认同一张发票（第 {receivable} 号应收账款）。请拒绝这份副本。',
] as const
const NO_TERMS = [
  'This invoice has no terms, so only its file has the amount.',
  '这张发票没有条款，金额仅见于其文件。',
] as const
const NO_DEBTOR = [
  'The debtor must be a member to which you have sent the invoice.',
  '债务人必须是已收到这张发票的成员。',
] as const
const SOLD = [
  'The invoice was sold during its repayment. Nothing was paid. Repay it again in five minutes, when the money is free.',
  '发票在还款过程中被转让，未支付任何款项。请在五分钟后资金解锁时重新还款。',
] as const

export const INVOICE_TEXTS: Texts<InvoiceReason> = {
  roundedNumber: [
    'A spreadsheet has rounded the number “{number}”. Copy it from the invoice.',
    '号码“{number}”已被电子表格舍入。请从发票上复制。',
  ],
  incompleteTerms: [
    'Give number, amount and due date together, or none of them.',
    '发票号码、金额和到期日须同时填写，或都不填。',
  ],
  unnamedTerms: OTHER_AMOUNT,
  otherAmount: OTHER_AMOUNT,
  publicOffer: [
    'An offer needs a hidden asset, and {asset} is public.',
    '要约只能使用隐匿资产，而 {asset} 是公开资产。',
  ],
  noReceivable: ['This group has no such invoice.', '该群组没有这张发票。'],
  contractUnpublished: [
    'The contracts for invoices are not ready in this group. Try again later, or ask your administrator.',
    '该群组的发票合约尚未就绪。请稍后重试，或联系管理员。',
  ],
  tokenRefused: [
    'The chain has refused the transaction. Check the balance.',
    '该交易被链拒绝。请核对余额。',
  ],
  noSuchOffer: ENDED_OFFER,
  noLockingOffer: ENDED_OFFER,
  offerSettled: ENDED_OFFER,
  invoiceNotHere: NO_FILE,
  ownInvoiceNotHere: NO_FILE,
  termsNotHere: UNREADABLE,
  invoiceNotArrived: UNREADABLE,
  termsHidden: UNREADABLE,
  noViewingKeyYet: [
    '{name} cannot read the terms until it has an account in a hidden asset.',
    '{name} 须先开立隐匿资产的账户，才能查看条款。',
  ],
  beingConfirmed: COPY,
  confirmedCopy: COPY,
  possibleCopy: [
    'This may be a copy of an earlier invoice, such as receivable {lostUpTo}, whose file is erased or has not arrived. If nobody has that file any more, compare the invoices of this creditor with your own records.',
    '这可能是较早发票（如第 {lostUpTo} 号应收账款）的副本，而那张发票的文件已被删除或尚未送达。如果各方都不再有该文件，请用本机构的记录核对该债权人的发票。',
  ],
  ownerNotPayable: [
    'The owner of this invoice has no account in its asset yet. Nothing was paid, and the debt stays open.',
    '这张发票的持有人尚未开立该资产的账户。未支付任何款项，债务仍未结清。',
  ],
  changedDuringRepayment: [
    'Another operation came in between. Try again.',
    '期间有其他操作发生，请重试。',
  ],
  termsDamaged: [
    'The terms of this invoice are damaged. Its debtor must reject it.',
    '这张发票的条款已损坏，须由债务人拒绝。',
  ],
  noTermsToConfirm: NO_TERMS,
  noTermsToShare: NO_TERMS,
  noTermsToRepay: [
    'This invoice has no terms. Offer an amount, which its owner must accept.',
    '这张发票没有条款。请提出还款金额，由持有人接受。',
  ],
  invoiceEnded: ['This invoice has ended already.', '这张发票已经结清、被拒绝或作废。'],
  confirmedAlready: ['This invoice is confirmed already.', '这张发票已经确认。'],
  rejectionTooLate: [
    'This invoice is confirmed. Repay it, or ask its owner to cancel it.',
    '这张发票已经确认。请还款，或请持有人作废。',
  ],
  foreignInvoice: [
    '{name} claims an invoice that {sender} has sent. Reject it.',
    '{name} 主张的这张发票实为 {sender} 所发，请予拒绝。',
  ],
  unnamedDebtor: NO_DEBTOR,
  unsentInvoice: NO_DEBTOR,
  otherParty: [
    'Only {name} can do that with this invoice.',
    '只有 {name} 可以对这张发票执行此操作。',
  ],
  repaymentUnconfirmed: [
    'To repay this invoice, first confirm the debt.',
    '如需偿还这张发票，请先确认债务。',
  ],
  ownInvoice: [
    'Your organisation owns this invoice itself. Cancel the claim instead.',
    '这张发票由本机构自己持有，请直接作废。',
  ],
  soldDuringRepayment: SOLD,
  keepsChangingOwner: SOLD,
  publicRest: [
    'This invoice is in a public asset, which has no offers. Its owner can cancel the claim instead.',
    '这张发票使用公开资产，不支持要约。可改由持有人作废。',
  ],
  restTooHigh: ['The last amount must be less than {money}.', '尾款必须小于 {money}。'],
  saleUnconfirmed: ['{name} has not confirmed this invoice yet.', '{name} 尚未确认这张发票。'],
  otherOwner: ['This invoice now belongs to {name}.', '这张发票现由 {name} 持有。'],
  priceAboveInvoice: [
    'The price of {price} is above the {owed} that the invoice asks for.',
    '报价 {price} 高于发票金额 {owed}。',
  ],
  noPrepayment: ['This is no finished prepayment.', '这不是一笔已完成的预付款。'],
  deductedPrepayment: [
    'This prepayment may be deducted from receivable {receivable}, which is still open. End that one first.',
    '这笔预付款可能已从第 {receivable} 号应收账款中抵扣，而后者尚未结束。请先结束它。',
  ],
  clearanceAwaits: [
    'Your clearance is noted. The prepayment stays until two people of the approval rule have cleared it.',
    '已记录您的核销。复核规则中有两人核销之后，这笔预付款才会消失。',
  ],
  restOfOpenInvoice: [
    'This invoice asks for the rest of receivable {other}, which is still open. Reject that one first.',
    '这张发票的金额正是第 {other} 号应收账款的余款，而后者尚未结束。请先拒绝它。',
  ],
  partlyPaidSale: [
    'The debtor has paid {parts} for this invoice, which a buyer cannot see. Let it pay the rest, or cancel the invoice and send one for the rest.',
    '债务人已为这张发票支付 {parts}，而买方看不到这些款项。请让债务人付清余款，或作废这张发票并就余款另开一张。',
  ],
  unreadPayments: [
    'The debtor may have paid for this invoice with {transactions}, which cannot be read here. Ask the debtor whether it still owes all of it.',
    '债务人可能已通过 {transactions} 为这张发票付款，但本成员无法读取这些付款。请向债务人确认是否仍欠全额。',
  ],
  noFittingOffer: ['No open offer has this price any more.', '已没有该价格的有效要约。'],
  severalBuyers: [
    'Several offers have this price. Decline those that you do not want.',
    '有多个要约的价格相同，请先拒绝不需要的要约。',
  ],
  offerBinds: [
    'Until {time}, only the receiver can end this offer.',
    '在 {time} 之前，只有接收方可以解除该要约。',
  ],
  undatedInvoices: [
    'Invoices without a readable due date are left out.',
    '无法读取到期日的发票未列出。',
  ],
}
