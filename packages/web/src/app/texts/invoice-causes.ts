/**
 * What the service says about invoices and offers, in the words of the pages. `invoices.ts` words the stops that have facts.
 * @module
 */
import type { InvoiceReason } from '@bcos-ts/service/internal'
import type { Causes, CauseTexts } from '../state/causes.ts'

export const INVOICE_TEXTS: CauseTexts<InvoiceReason> = {
  confirmedAlready: ['This invoice is confirmed already.', '这张发票已经确认。'],
}

export const INVOICE_CAUSES: Causes = [
  [
    /^invoiceNumber: a spreadsheet has rounded "(?<number>.*)"/,
    'A spreadsheet has rounded the number “{number}”. Copy it from the invoice.',
    '号码“{number}”已被电子表格舍入。请从发票上复制。',
  ],
  [
    /^asset: offers need a hidden asset, and (?<asset>.+?) is public/,
    'An offer needs a hidden asset, and {asset} is public.',
    '要约只能使用隐匿资产，而 {asset} 是公开资产。',
  ],
  [
    /^(?<name>\S+) has not confirmed receivable/,
    '{name} has not confirmed this invoice yet.',
    '{name} 尚未确认这张发票。',
  ],
  [
    /^receivable \d+ (?:now )?belongs to (?<name>.+)/,
    'This invoice now belongs to {name}.',
    '这张发票现由 {name} 持有。',
  ],
  [
    /^name the buyer/,
    'Several offers have this price. Decline those that you do not want.',
    '有多个要约的价格相同，请先拒绝不需要的要约。',
  ],
  [/^the offer is \w+$/, 'This offer has ended.', '该要约已结束。'],
  [
    /^until (?<time>\S+), only its receiver can end the offer/,
    'Until {time}, only the receiver can end this offer.',
    '在 {time} 之前，只有接收方可以解除该要约。',
  ],
  [
    /: give all of .+, or none$/,
    'Give number, amount and due date together, or none of them.',
    '发票号码、金额和到期日须同时填写，或都不填。',
  ],
  [
    /^the node of this member does not have the document|^this member does not have the invoice|^the group has no document/,
    'The file of this invoice has not arrived, or is erased. Try again later, or ask its sender.',
    '这张发票的文件尚未送达或已被删除。请稍后重试，或联系发送方。',
  ],
  [
    /^receivable \d+ has no terms, so only its document|^receivable \d+ has no terms; send/,
    'This invoice has no terms, so only its file has the amount.',
    '这张发票没有条款，金额仅见于其文件。',
  ],
  [
    /^receivable \d+ has no terms, so its owner must accept/,
    'This invoice has no terms. Offer an amount, which its owner must accept.',
    '这张发票没有条款。请提出还款金额，由持有人接受。',
  ],
  [
    /^receivable \d+ (?:has terms|is for exactly)/,
    'This differs from the amount of the invoice. Reload the page, and read the invoice again.',
    '这与发票金额不符。请刷新页面，重新核对发票。',
  ],
  [
    /^receivable \d+ is confirmed already/,
    'This invoice is confirmed already.',
    '这张发票已经确认。',
  ],
  [
    /^receivable \d+ is confirmed; repay it/,
    'This invoice is confirmed. Repay it, or ask its owner to cancel it.',
    '这张发票已经确认。请还款，或请持有人作废。',
  ],
  [
    /^receivable \d+ is \w+ already/,
    'This invoice has ended already.',
    '这张发票已经结清、被拒绝或作废。',
  ],
  [
    /^(?<name>\S+) claims an invoice that (?<sender>\S+) has sent/,
    '{name} claims an invoice that {sender} has sent. Reject it.',
    '{name} 主张的这张发票实为 {sender} 所发，请予拒绝。',
  ],
  [
    /^(?<name>\S+) has no viewing key yet/,
    '{name} cannot read the terms until it has an account in a hidden asset.',
    '{name} 须先开立隐匿资产的账户，才能查看条款。',
  ],
  [
    /cannot owe in the name of a member|^this member has not sent that document/,
    'The debtor must be a member to which you have sent the invoice.',
    '债务人必须是已收到这张发票的成员。',
  ],
  [
    /^the group has no (?:invoice|receivable \d+)$/,
    'This group has no such invoice.',
    '该群组没有这张发票。',
  ],
  [
    /^the group does not publish|^\S+ is not published yet/,
    'The contracts for invoices are not ready in this group. Try again later, or ask your administrator.',
    '该群组的发票合约尚未就绪。请稍后重试，或联系管理员。',
  ],
  [
    /^this member cannot read receivable|^the invoice of receivable \d+ has not arrived/,
    'Your organisation cannot read this invoice yet. Ask its owner to press “Share the terms”.',
    '本机构还无法查看这张发票，请持有人点击“出示条款”。',
  ],
  [
    /^the terms of receivable \d+ are damaged/,
    'The terms of this invoice are damaged. Its debtor must reject it.',
    '这张发票的条款已损坏，须由债务人拒绝。',
  ],
  [
    /^this member (?:has confirmed|is confirming) receivable (?<n>\d+) for/,
    'Your organisation has confirmed the same invoice as receivable {n}, or is doing so. Reject this copy.',
    '本机构已经或正在确认同一张发票（第 {n} 号应收账款）。请拒绝这份副本。',
  ],
  [
    /^this may be a copy of receivable (?<n>\d+)/,
    'This may be a copy of an earlier invoice, such as receivable {n}, whose file is erased or has not arrived. If nobody has that file any more, compare the invoices of this creditor with your own records.',
    '这可能是较早发票（如第 {n} 号应收账款）的副本，而那张发票的文件已被删除或尚未送达。如果各方都不再有该文件，请用本机构的记录核对该债权人的发票。',
  ],
  [
    /^only (?<name>\S+) \w+s (?:the terms of )?receivable/,
    'Only {name} can do that with this invoice.',
    '只有 {name} 可以对这张发票执行此操作。',
  ],
  [
    /^confirm receivable \d+ before/,
    'To repay this invoice, first confirm the debt.',
    '如需偿还这张发票，请先确认债务。',
  ],
  [
    /^this member owns receivable \d+ itself/,
    'Your organisation owns this invoice itself. Cancel the claim instead.',
    '这张发票由本机构自己持有，请直接作废。',
  ],
  [
    /^receivable \d+ is in a public asset/,
    'This invoice is in a public asset, which has no offers. Pay the open amount, and ask the owner to cancel the claim.',
    '这张发票使用公开资产，不支持要约。请支付未付金额，再请持有人作废。',
  ],
  [
    /because the invoice was sold during its repayment|keeps changing its owner during/,
    'The invoice was sold during its repayment. Nothing was paid. Repay it again in five minutes, when the money is free.',
    '发票在还款过程中被转让，未支付任何款项。请在五分钟后资金解锁时重新还款。',
  ],
  [
    /^the owner of receivable \d+ cannot be paid/,
    'The owner of this invoice has no account in its asset yet. Nothing was paid, and the debt stays open.',
    '这张发票的持有人尚未开立该资产的账户。未支付任何款项，债务仍未结清。',
  ],
]
