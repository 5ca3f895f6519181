/** Texts of the table of invoices, of their payment, and of the stops by an invoice. They load with the Desk. */
export const INVOICE_PAGE_TEXTS = {
  aboveBalance: [
    'This is more than the balance of {money}. It fails unless money arrives first.',
    '金额超过了账户余额 {money}。除非先有资金到账，否则会失败。',
  ],
  adviceReject: [
    'If it is paid, reject it. If a part is left, press “Pay in parts”.',
    '如已付清，请拒绝这张发票；如尚有余款，请点击“分期支付”。',
  ],
  adviceRest: [
    'If a part is left, press “Repay” again, and pay the open amount. If nothing is left, ask the owner to cancel the claim.',
    '如尚有余款，请再次点击“还款”，支付未付金额；如已付清，请持有人作废。',
  ],
  allInvoices: ['All of the group, also to buy', '群组内全部（可购买）'],
  awaitingUs: ['Awaiting our confirmation', '待本机构确认'],
  clearPrepayment: ['Clear', '核销'],
  dueInvoices: ['Due today or overdue', '今日到期或已逾期'],
  insist_allowsOverpayment: ['Pay it all the same', '仍要支付'],
  insist_confirm: ['Confirm it all the same', '仍要确认'],
  insist_offer: ['Offer it all the same', '仍要报价'],
  insist_sale: ['All of it is still owed', '债务人仍欠全额'],
  insist_keepsInvoiceOpen: ['It is another payment', '这是另一笔款项'],
  insist_paysInFull: ['Pay the whole amount all the same', '仍要全额支付'],
  invoiceHint: [
    '(optional; also for an invoice that has not arrived)',
    '（可选，尚未收到的发票也可填写）',
  ],
  invoiceNamed: ['invoice {number}', '发票 {number}'],
  invoices: ['Invoices', '发票'],
  mentioned: ['Perhaps paid', '可能已付'],
  mentionedNote: [
    'Other payments of {money} may have been meant for it.',
    '另有 {money} 的付款可能是为它支付的。',
  ],
  noOpenInvoices: [
    'You owe no invoice, and nobody owes you one.',
    '本机构没有未结清的应付或应收发票。',
  ],
  noSuchInvoice: ['There is no such invoice.', '没有此类发票。'],
  noteClear: [
    'Confirm this only if the prepayment was refunded, or deducted from an invoice. It then stops no further invoice.',
    '仅当这笔预付款已退回或已从发票中抵扣时才确认。此后它不再阻止任何发票。',
  ],
  noteForInvoice: [
    'A payment cannot be taken back. It counts for this invoice, also if that arrives later. The whole amount of a confirmed invoice ends it.',
    '付款不能撤回。这笔款项计入该发票，发票稍后才送达也是如此。全额支付已确认的发票即告结清。',
  ],
  notePublicRest: [
    'The claim stays on the chain until its owner cancels it. Ask the owner for that.',
    '在持有人作废之前，这笔债权仍留在链上。请通知持有人作废。',
  ],
  nothingOpen: [
    'Nothing is open. If the invoice is paid, ask its owner to cancel the claim.',
    '已没有未付金额。如已付清，请持有人作废这张发票。',
  ],
  open: ['Open', '未付'],
  openInvoices: ['Our open ones', '本机构未结清'],
  overdue: ['Overdue', '已逾期'],
  owes: ['{debtor} owes {owner}', '{debtor} 应付 {owner}'],
  paid: ['Paid', '已付'],
  parties: ['Parties', '当事方'],
  partsNone: [
    'You have received no payment that names this invoice.',
    '尚未收到注明这张发票的付款。',
  ],
  partsReceived: ['You have received for this invoice: {parts}.', '这张发票已收到：{parts}。'],
  partsShort: [' With this offer, {money} is still missing.', '加上本要约的金额，仍差 {money}。'],
  partsUnread: [
    ' Some payments of the debtor cannot be read now, so there may be more.',
    '债务人的部分付款暂时无法读取，实际收到的可能更多。',
  ],
  partsWhole: [
    ' With this offer, the invoice is paid in full.',
    '加上本要约的金额，发票即全额付清。',
  ],
  payForInvoice: ['Pay it for this invoice', '用于支付这张发票'],
  payOpenAmount: ['Pay only the open amount', '只支付未付金额'],
  payInParts: ['Pay in parts', '分期支付'],
  payTo: ['Owed to', '收款方'],
  prepayments: ['Prepayments that no invoice has claimed', '尚无发票认领的预付款'],
  receivableNamed: ['receivable {n}', '第 {n} 号应收账款'],
  receivableNumber: ['Receivable no.', '应收账款编号'],
  side_other: ['Invoices of other members', '其他成员的发票'],
  side_owed: ['Invoices to pay', '应付发票'],
  side_owned: ['Invoices to collect', '应收发票'],
  stopOwner: ['It now belongs to {owner}.', '它现由 {owner} 持有。'],
  stopState: ['Its state is: {state}.', '其状态为：{state}。'],
  stopSums: ['{sums}.', '{sums}。'],
  stop_ambiguous: [
    'Two open invoices have the number {number}. Reject the copy, or press “Repay” beside the right one.',
    '有两张未结清的发票号码同为 {number}。请拒绝副本，或点击正确发票旁的“还款”。',
  ],
  stop_arrived: [
    'Invoice {number} of {creditor} has arrived since this payment was requested. Press “Repay” beside it on the Desk.',
    '提交这笔付款之后，{creditor} 的发票 {number} 已送达。请在工作台点击其旁的“还款”。',
  ],
  stop_asset: [
    'Invoice {number} of {creditor} is in another asset.',
    '{creditor} 的发票 {number} 使用的是另一种资产。',
  ],
  stop_ended: [
    'Invoice {number} of {creditor} has ended.',
    '{creditor} 的发票 {number} 已经终止。',
  ],
  stop_overpaid: [
    'This amount would overpay invoice {number} of {creditor}.',
    '支付该金额会使 {creditor} 的发票 {number} 被多付。',
  ],
  stop_own: [
    'Your organisation owns invoice {number} of {creditor} itself. Cancel the claim instead.',
    '{creditor} 的发票 {number} 由本机构自己持有，请直接作废。',
  ],
  stop_confirmed: [
    'Invoice {number} of {creditor} is confirmed, so it takes no part. Press “Repay” beside it on the Desk.',
    '{creditor} 的发票 {number} 已确认，因此不能分期支付。请在工作台点击其旁的“还款”。',
  ],
  stop_paidBefore: [
    'Invoice {number} of {creditor} may be paid already.',
    '{creditor} 的发票 {number} 可能已经支付过。',
  ],
  stop_reference: [
    'The text of this payment names invoice {number} of {creditor}.',
    '这笔付款的文字中提到了 {creditor} 的发票 {number}。',
  ],
  stop_repeated: [
    'Another payment of this amount already names invoice {number} of {creditor}.',
    '已有一笔相同金额的付款注明了 {creditor} 的发票 {number}。',
  ],
  stop_similar: [
    'The receiver has no invoice with exactly this number, but the payment resembles one for invoice {number} of {creditor}. Check the receiver and the number.',
    '收款方没有号码完全一致的发票，但这笔付款与 {creditor} 的发票 {number} 相似。请核对收款方和号码。',
  ],
  stop_unconfirmed: [
    'Invoice {number} of {creditor} is not confirmed. First press “Confirm the debt” on the Desk.',
    '{creditor} 的发票 {number} 尚未确认。请先在工作台点击“确认债务”。',
  ],
  sum_amount: ['Invoiced: {money}', '发票金额 {money}'],
  sum_mentionedAmount: ['perhaps paid by other payments: {money}', '其他付款可能已支付 {money}'],
  sum_openAmount: ['open: {money}', '未付 {money}'],
  sum_paidAmount: ['paid: {money}', '已付 {money}'],
  sum_waitingAmount: ['pending: {money}', '处理中 {money}'],
  totalAsked: ['Open in invoices that you have yet to confirm', '待确认发票的未付合计'],
  totalOwed: ['You owe', '应付合计'],
  totalOwned: ['Confirmed as owed to you', '已确认的应收合计'],
  totalWithout: [
    'Invoices without a readable amount, which are not in the sums: {n}',
    '另有 {n} 张发票无法读取金额，未计入合计。',
  ],
  waiting: ['Pending', '处理中'],
  waitingNote: ['{money} pending', '{money} 处理中'],
  warn_allowsOverpayment: [
    'This is paid even if it overpays an invoice, or pays it twice.',
    '即使会多付或重复支付发票，这笔款项也将照付。',
  ],
  warn_keepsInvoiceOpen: [
    'This resembles a payment for an invoice, and is paid as another one.',
    '这笔款项与某张发票的付款相似，现作为另一笔款项支付。',
  ],
  warn_isCorrected: [
    'The transfers that a group has lost count as corrected.',
    '群组丢失的转账将被视为已纠正。',
  ],
  warn_paysInFull: [
    'The whole amount counts, although other payments name this invoice.',
    '尽管已有其他付款注明了这张发票，仍按全额计算。',
  ],
  way_inFull: [
    'The whole amount, although other payments name this invoice',
    '全额，即使已有其他付款注明了这张发票',
  ],
  way_instalment: [
    'A part; the invoice can then not be confirmed or sold',
    '支付一部分，此后这张发票不能再确认或转让',
  ],
  way_open: ['The open amount', '未付金额'],
  way_rest: ['A smaller last amount, which the owner must accept', '较少的尾款，须经持有人接受'],
  way_restOffer: [
    'The open amount; the invoice ends when the owner accepts it',
    '未付金额，持有人接受后发票即结清',
  ],
  way_whole: ['The whole amount', '全额'],
} as const
