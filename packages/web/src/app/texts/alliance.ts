/** Texts of the alliance, its set-up and findings. */
export const en = {}

export const zh: Readonly<Record<keyof typeof en, string>> = {}
