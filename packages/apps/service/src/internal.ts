/**
 * What the web console and the commands need. It is no part of the public interface.
 * @module
 */
import * as commands from './commands/index.ts'

export { type ApiCaller, HttpApi } from './requests/http.ts'
export { openApiDocument } from './requests/openapi.ts'
export { API_PATH } from './api/routes.ts'
export type * from './api/list-types.ts'
export type * from './api/types.ts'
export { MESSAGE_KINDS } from './api/types.ts'
export { moneyText } from './chain/amounts.ts'
export type { Vote } from './call.ts'
export { ServiceClient } from './client.ts'
export type { EmergencyParts } from './emergency/emergency.ts'
export { answerRecoveries, answersIn } from './emergency/lost-viewing-keys.ts'
export { replaceAccount } from './emergency/replace-account.ts'
export { takeOver } from './emergency/take-over.ts'
export { ServiceGateway } from './gateway.ts'
export { LOCAL_ACTOR } from './host.ts'
export { operationOf } from './errors.ts'
export type { InvoiceFlags } from './commands/invoices.ts'
export type { MemberContext } from './commands/member-context.ts'
/** The commands of a member. */
export { commands }
export { type DecimalMark, typedUnits } from './chain/typed-amount.ts'
/** Exported for tests, which patch this class to delay the payments of a payment list. */
export { Operations } from './operations/operations.ts'
export { restoreJournal } from './operations/restore-journal.ts'
export { encryptJournal } from './operations/encrypt-journal.ts'
export {
  explain,
  type Explanation,
  type InvoiceReason,
  type ListReason,
  type PaymentReason,
  type Reason,
  REFUSALS,
} from './refusals/reasons.ts'
export { SHIPPED } from './chain/shipped-data.ts'
export type { GroupNames } from './lists/reading/payments.ts'
export { digestOf } from './store/digest.ts'
export { Journal, padded } from './store/journal.ts'
export { Keys } from './store/keys.ts'
export { newAccountKey } from './store/new-account-key.ts'
