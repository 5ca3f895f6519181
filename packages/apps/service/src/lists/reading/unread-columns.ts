/**
 * Decides whether an extra column of a payment list, which the service would ignore, could change what is owed.
 * @module
 */
import { anyOf, isAmount, plain } from './words.ts'

/**
 * Words that show that a column can change what is owed, such as "discount" or "status". They count anywhere in a
 * header, even if the header ends like that of a harmless date or account column.
 */
const DECISIVE = new RegExp(
  anyOf(
    /amount(?!currency)|paid|^pay$|topay|discount|deduct|^units?$|scale|status|hold(?!er)|cancel|factor|multipl/,
    /block|approv(?!edby|er)|reject|disput|revers|^void|settled|cleared|clearing(?:date|doc)|assignee/,
    /^(?:dr?cr?|cr?dr?|sh)(?:indicator|type|code)?$|debitcredit|creditdebit|credit(?:memo|note)|sollhaben/,
    /betrag|skonto|einheit|[bg]ezahlt|sperr|freig|storn|ausgleich|montant/,
    /借贷|收[支付]|金额|[已实]付|应付(?!款?日|单)|扣(?!款[账帐])|状态|是否[支付]|代收|红[字冲]|冲[销正]|作废|冻结|[止停]付|审[批核](?:结果|意见)/,
  ),
)
const PARTY = /payee|beneficiary|recipient|receiver|收款[人方]/
/**
 * Headers of yes/no columns that only say how a bank should deliver a payment. Any other yes/no column could say whether to pay at
 * all.
 */
const DELIVERY =
  /urgen|priority|express|instant|notif|advice|charge|resident|加急|[同跨本他]行|行内|同城|异地|通知|短信|对[公私]|公私|实时|卡折|钞汇/
const SWITCH = /^(?:[^\d]|yes|no|true|false|ja|nein|wahr|falsch|oui|non|si)$/u
const DOCUMENT_KIND =
  /(?:doc|document|invoice|entry|posting|item|beleg|buchungs|单据|发票|凭证)(?:type?|art|类型|种类)$/
const INVOICE = /^(?:invoice|inv|bill|standard|rechnung|re|kr|应付单|.*发票|[专普]票)$/
const NOT_OWED =
  /^(?:(?:credit|debit)[ -]?(?:memo|note)|vendor credit|gutschrift|storno|avoir\b|nota d[ei] credito|on hold|do not pay|already paid)|^(?:paid|void|cancell?ed|blocked|rejected|bezahlt|已付款?|作废)$|红[字冲]|贷项|暂不付/

export const deniesDebt = (cell: string): boolean => NOT_OWED.test(plain(cell))

/**
 * Whether an extra column of a payment list could change what is owed, so that ignoring it is unsafe. `name` has only
 * the letters of its header, and `cells` are the distinct texts below it.
 */
export function isDecisive(name: string, role: string, cells: readonly string[]): boolean {
  if (cells.length === 0 || /大写|inwords/.test(name)) return false
  if (DECISIVE.test(name)) return true
  if (DOCUMENT_KIND.test(name)) return cells.some((cell) => !INVOICE.test(plain(cell)))
  if (/^(?:(?:transaction)?type?|art|kind|类型)$/.test(name)) return cells.length > 1
  if (DELIVERY.test(name) && cells.every((cell) => /^(?:\d|\D+)$/.test(cell))) return false
  if (/(?:标志|flag|indicator|kennzeichen)$/.test(name)) return true
  if (role === 'unknown')
    return PARTY.test(name) || cells.some((cell) => isAmount(cell) || SWITCH.test(plain(cell)))
  // A number with cents suggests an amount, because dates and accounts have none. The exception is a month such as 2027.01.
  return cells.some(
    (cell) =>
      isAmount(cell) &&
      /^(?!20\d\d\.(?:0[1-9]|1[0-2])$)[\d,.' -]+[.,]\d\d$/.test(cell) &&
      !/\.\d\d\./.test(cell),
  )
}
