/** The refusals about payments, approvals, transfers and statements. */
export const PAYMENT_REFUSALS = {
  lowBalance: ['SERVICE_REFUSED', 'the account has only {money}'],
} as const
