import { MESSAGE_KINDS } from '@bcos-ts/service/internal'
import { UsageError } from '@bcos-ts/shell/internal'
import { type DeclaredRoute, inputRoute, jsonRoute } from '../caller.ts'
import type { Exchange } from '../exchange.ts'
import type { Input } from '../input.ts'
import type { OidcLogin } from '../oidc/oidc-login.ts'
import type { AlertSettings } from './alert-file.ts'
import type { Alerts } from './alerts.ts'
import { STATE_KINDS } from './watcher.ts'
import { FORMATS, type Receiver } from './webhook.ts'

const NAME_MAX = 64
const KINDS: readonly string[] = [...STATE_KINDS, 'event', ...MESSAGE_KINDS]

/** The routes with which alerts are listed and changed. `change` is `add`, `edit`, `remove` or `test`. */
export function alertRoutes(alerts: Alerts, oidc: OidcLogin | undefined): readonly DeclaredRoute[] {
  const change = inputRoute(async (input, caller) => {
    const [kind, name] = [input.text('change'), input.text('name')]
    if (kind === 'test')
      return { problem: await caller.act('testAlert', { name }, () => alerts.test(name)) }
    if (kind === 'remove') return caller.act('removeAlert', { name }, () => alerts.remove(name))
    if (kind === 'edit') {
      const receiver = receiverOf(input)
      const { host } = new URL(receiver.url)
      return caller.act('editAlert', { name, host }, () => alerts.edit(name, receiver))
    }
    const settings = settingsOf(input)
    const { url, kinds, event, business } = settings
    const details = { name, host: new URL(url).host, kinds, event, business }
    return caller.act('addAlert', details, () => alerts.add(settings))
  })
  return [
    ['GET /api/alerts', 'administrator', jsonRoute(() => alerts.view())],
    ['POST /api/alerts', 'administrator', change],
    ['GET /metrics', 'public', (exchange) => sendMetrics(exchange, alerts, oidc)],
  ]
}

/** Answers with the console's metrics. Prometheus cannot log in, so they name no alert and no address. */
function sendMetrics({ response }: Exchange, alerts: Alerts, oidc: OidcLogin | undefined): void {
  const { failures, waiting } = alerts.totals()
  response.writeHead(200, { 'Content-Type': 'text/plain; version=0.0.4; charset=utf-8' })
  response.end(`# HELP bcos_webhook_failures_total Failed requests to webhooks.
# TYPE bcos_webhook_failures_total counter
bcos_webhook_failures_total ${failures}
# HELP bcos_webhook_waiting_messages Messages that no webhook has taken yet.
# TYPE bcos_webhook_waiting_messages gauge
bcos_webhook_waiting_messages ${waiting}
# HELP bcos_oidc_failures_total Logins without a valid answer of the OpenID provider.
# TYPE bcos_oidc_failures_total counter
bcos_oidc_failures_total ${oidc?.providerFailures ?? 0}
`)
}

function receiverOf(input: Input): Receiver {
  const url = input.text('url').trim()
  const { protocol, username, password } = URL.parse(url) ?? {}
  if ((protocol !== 'https:' && protocol !== 'http:') || username !== '' || password !== '') {
    throw new UsageError(
      'webhook',
      'its address begins with https:// or http://, and has no user name',
    )
  }
  const authorization = input.has('authorization') ? input.text('authorization').trim() : ''
  if (!/^[ -~]*$/.test(authorization))
    throw new UsageError('authorization', 'it needs one line of ASCII, such as "Bearer TOKEN"')
  return { url, secret: input.text('secret'), authorization: authorization || undefined }
}

function settingsOf(input: Input): AlertSettings {
  const name = input.text('name').trim()
  if (name === '' || name.length > NAME_MAX)
    throw new UsageError('name', `it needs 1 to ${NAME_MAX} characters`)
  const format = FORMATS.find((one) => one === input.text('format'))
  if (format === undefined) throw new UsageError('format', `choose one of ${FORMATS.join(', ')}`)
  const language = input.text('language') === 'zh' ? 'zh' : 'en'
  const settings = { name, ...receiverOf(input), format, language, ...choicesOf(input) } as const
  if (settings.business !== undefined && format === 'json' && settings.secret === '')
    throw new UsageError('secret', 'messages about money need a key for signatures')
  return settings
}

function choicesOf(input: Input): Pick<AlertSettings, 'kinds' | 'event' | 'business'> {
  const chosen = input.texts('kinds')
  if (chosen.length === 0 || chosen.some((kind) => !KINDS.includes(kind)))
    throw new UsageError('kinds', `choose at least one of ${KINDS.join(', ')}`)
  const event = chosen.includes('event')
    ? {
        group: input.number('group'),
        contract: input.text('contract').trim().toLowerCase(),
        name: input.text('event').trim(),
      }
    : undefined
  const ofService = MESSAGE_KINDS.filter((kind) => chosen.includes(kind))
  const showsAmounts = input.has('showsAmounts') && input.boolean('showsAmounts')
  const business =
    ofService.length > 0
      ? { group: input.number('group'), kinds: ofService, showsAmounts }
      : undefined
  return { kinds: STATE_KINDS.filter((kind) => chosen.includes(kind)), event, business }
}
