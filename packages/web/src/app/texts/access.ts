/** Texts of users, keys, alerts, evidence and hidden payments. */
export const en = {}

export const zh: Readonly<Record<keyof typeof en, string>> = {}
