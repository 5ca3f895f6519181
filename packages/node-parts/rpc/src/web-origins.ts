/** Web pages whose requests are accepted, by the `Origin` header. Browsers set it, and pages cannot change it. */
export class WebOrigins {
  readonly #allowed: ReadonlySet<string>

  /** Origins such as `https://console.example`, in addition to those of this machine. `*` allows all. */
  constructor(allowed: readonly string[] = []) {
    this.#allowed = new Set(allowed.map((one) => parseOrigin(one) ?? one))
  }

  /** Whether requests of this origin are accepted. Programs send no origin and are accepted. */
  isAllowed(origin: string | undefined): boolean {
    if (origin === undefined || this.#allowed.has('*')) return true
    return this.#allowed.has(origin.toLowerCase()) || isOfThisMachine(origin)
  }
}

/** An origin as browsers send it; `undefined` for a text with a path, a pattern or a login. */
export function parseOrigin(text: string): string | undefined {
  if (!/^[a-z][a-z\d+.-]*:\/\/[^\s/?#@*,]+\/?$/i.test(text) || !URL.canParse(text)) return undefined
  // `URL.origin` is "null" for browser extensions.
  const { protocol, host } = new URL(text)
  return `${protocol}//${host.toLowerCase()}`
}

const LOOPBACK: ReadonlySet<string> = new Set(['localhost', '127.0.0.1', '[::1]'])

function isOfThisMachine(origin: string): boolean {
  try {
    return LOOPBACK.has(new URL(origin).hostname)
  } catch {
    // Sandboxed pages and local files send `null`.
    return false
  }
}
