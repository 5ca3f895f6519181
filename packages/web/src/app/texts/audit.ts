/** Texts of transactions, addresses, tokens, search and audit. */
export const en = {}

export const zh: Readonly<Record<keyof typeof en, string>> = {}
