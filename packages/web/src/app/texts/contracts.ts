/** Texts of contracts and the page of a transaction. */
export const en = {}

export const zh: Readonly<Record<keyof typeof en, string>> = {}
