import type { World } from './world.ts'

/** No invoice is overpaid without an explicit choice. Call it when the orders have the effects that the chain shows. */
export function checkOverpayments({ model, report }: World): void {
  for (const [receivable, { amount }] of model.debts) {
    const paid = model.orders
      .filter(({ debt }) => debt === receivable)
      .reduce((sum, { payment, effects }) => sum + effects * (payment?.amount ?? 0), 0)
    if (paid > amount)
      report('once', 'an invoice is overpaid', `${paid} for invoice ${receivable} of ${amount}`)
  }
}
