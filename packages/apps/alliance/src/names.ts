/**
 * Names and addresses that organisations choose. They are written to configuration files, certificates and terminals of
 * other organisations, so only safe characters are permitted.
 * @module
 */

/**
 * The pattern of a name. It uses fixed ranges, because classes such as `\p{L}` differ between releases of Node.js, and
 * all members must agree.
 */
const NAME =
  /^[A-Za-z0-9\u4e00-\u9fff](?:[A-Za-z0-9\u4e00-\u9fff._-]{0,30}[A-Za-z0-9\u4e00-\u9fff])?$/
const TITLE =
  /^[A-Za-z0-9\u4e00-\u9fff](?:[A-Za-z0-9\u4e00-\u9fff._ -]{0,62}[A-Za-z0-9\u4e00-\u9fff])?$/
const HOST_NAME = /^[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?$/
const HOST_LENGTH_MAX = 253
const IPV6_GROUPS = 8

/** The rule for names, in words for error messages. */
export const NAME_RULE =
  'a name has up to 32 letters, digits, Chinese characters, dots and hyphens, and starts and ends with a letter or digit'

/** The rule for the title of an alliance, in words for error messages. */
export const TITLE_RULE =
  'a title has up to 64 letters, digits, Chinese characters, spaces, dots and hyphens, and starts and ends with a letter or digit'

/** Whether a text is a valid title of an alliance. A title is only displayed, so it may contain spaces. */
export function isTitle(text: string): boolean {
  return TITLE.test(text)
}

/** Whether a text follows {@link NAME_RULE}. */
export function isName(text: string): boolean {
  return NAME.test(text)
}

/**
 * Compares names without regard to case. OpenSSL compares CA names that way, so two members' names must differ by more
 * than case.
 */
export function sameName(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase()
}

/** Whether a text is a host name, an IPv4 address, or an IPv6 address without brackets. */
export function isHost(text: string): boolean {
  if (text.length > HOST_LENGTH_MAX) return false
  return text.includes(':') ? isIpv6(text) : text.split('.').every((part) => HOST_NAME.test(part))
}

function isIpv6(text: string): boolean {
  const halves = text.split('::')
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')))
  if (halves.length > 2 || !groups.every((group) => /^[0-9a-fA-F]{1,4}$/.test(group))) return false
  return halves.length === 2 ? groups.length < IPV6_GROUPS : groups.length === IPV6_GROUPS
}

/** Formats an address as `host:port`, or as `[host]:port` for IPv6. */
export function endpointOf({
  host,
  port,
}: {
  readonly host: string
  readonly port: number
}): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}
