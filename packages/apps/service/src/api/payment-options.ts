/**
 * The *options* of a payment: its optional fields that commands, requests, stored terms and payment lists pass on
 * unchanged. Each is declared only here, and the compiler demands its schema for each place where the API has it.
 * @module
 */
import { z } from 'zod'
import type { Optional } from './optional.ts'

/** The options with which a payment overrides a refusal because of an invoice. */
export type InvoiceChoices = Optional<{ keepsInvoiceOpen: boolean; allowsOverpayment: boolean }>

/** The options of a payment, and of a transfer between groups. */
export type PaymentOptions = InvoiceChoices

/** The options that a payment list gives its rows. It cannot allow overpaying, because that would hold for every row. */
export type RowOptions = Omit<PaymentOptions, 'allowsOverpayment'>

/** The schemas of the fields of a type, all of which are optional. */
export type Shape<T> = { readonly [TName in keyof T]-?: z.ZodOptional<z.ZodType<T[TName]>> }

const choice = (description: string) => z.boolean().describe(description).optional()

export const INVOICE_CHOICES: readonly (keyof InvoiceChoices)[] = [
  'keepsInvoiceOpen',
  'allowsOverpayment',
]

/** In the request of a payment or a transfer. Stored terms have the options in this order, so append new ones. */
export const REQUEST_OPTIONS: Shape<PaymentOptions> = {
  keepsInvoiceOpen: choice(
    'Pays although the payment resembles one for an invoice of this member.',
  ),
  allowsOverpayment: choice('Pays even if an invoice then gets more than its open amount.'),
}

/** In the terms of an operation. */
export const TERMS_OPTIONS: Shape<PaymentOptions> = {
  allowsOverpayment: z.boolean().optional(),
  keepsInvoiceOpen: z.boolean().optional(),
}

/** In the parameters of a payment list. */
export const LIST_OPTIONS: Shape<RowOptions> = {
  keepsInvoiceOpen: choice(
    'Pays rows although they resemble payments for invoices of this member.',
  ),
}

/** In a row of a payment list. */
export const ROW_OPTIONS: Shape<RowOptions> = {
  keepsInvoiceOpen: choice('The row is paid although it resembles a payment for an invoice.'),
}

function picked(names: readonly string[], from: object): object {
  return Object.fromEntries(names.map((name) => [name, Reflect.get(from, name)]))
}

/** Returns the options of a request or of terms, without their other fields. */
export const optionsIn = (payment: PaymentOptions): PaymentOptions =>
  picked(Object.keys(REQUEST_OPTIONS), payment)

/** Returns the options that a payment list has for its rows, without its other parameters. */
export const rowOptionsIn = (list: RowOptions): RowOptions =>
  picked(Object.keys(LIST_OPTIONS), list)

export function withoutChoices(options: RowOptions): RowOptions {
  const others = Object.keys(options).filter((name) => !INVOICE_CHOICES.some((one) => one === name))
  return picked(others, options)
}
