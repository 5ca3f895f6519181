const HASH = /^0x[\da-f]{64}$/
const ADDRESS = /^0x[\da-f]{40}$/
/** The form of each text of a view that is no hash, by the name of its field. */
const FORMS: Readonly<Record<string, RegExp>> = {
  from: ADDRESS,
  to: ADDRESS,
  address: ADDRESS,
  contractAddress: ADDRESS,
  sealerList: /^[\da-f]{128}$/,
  statusMessage: /^/,
}

/**
 * Whether each hash and address in the view of a header, transaction or receipt is written as nodes write it. A hash covers
 * only bytes, and applications compare texts: with an address in capitals, a node could hide an event from them.
 */
export function hasUsualSpelling(view: unknown, form: RegExp = HASH): boolean {
  if (typeof view === 'string') return form.test(view)
  if (typeof view !== 'object' || view === null || view instanceof Uint8Array) return true
  if (Array.isArray(view)) return view.every((item) => hasUsualSpelling(item, form))
  return Object.entries(view).every(([name, value]) => hasUsualSpelling(value, FORMS[name]))
}
