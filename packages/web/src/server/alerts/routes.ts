import { UsageError } from '@bcos-ts/shell'
import type { Route } from '../caller.ts'
import { type Exchange, sendJson } from '../exchange.ts'
import { answerInput, type Input } from '../input.ts'
import type { Alerts, AlertSettings } from './alerts.ts'
import { STATE_KINDS } from './watcher.ts'
import { FORMATS } from './webhook.ts'

const NAME_MAX = 64

/** `change` is `add`, `remove` or `test`. */
export function alertRoutes(alerts: Alerts): readonly (readonly [string, Route])[] {
  const change: Route = (exchange, caller) =>
    answerInput(exchange, async (input) => {
      const [kind, name] = [input.text('change'), input.text('name')]
      if (kind === 'test') {
        const problem = await caller.act('testAlert', { name }, () => alerts.test(name))
        return sendJson(exchange, 200, { problem })
      }
      if (kind === 'remove') await caller.act('removeAlert', { name }, () => alerts.remove(name))
      else {
        const settings = settingsOf(input)
        const { url, kinds, event } = settings
        await caller.act('addAlert', { name, host: new URL(url).host, kinds, event }, () =>
          alerts.add(settings),
        )
      }
      return sendJson(exchange, 200, {})
    })
  return [
    ['GET /api/alerts', (exchange) => sendJson(exchange, 200, alerts.view())],
    ['POST /api/alerts', change],
    ['GET /metrics', (exchange) => sendMetrics(exchange, alerts)],
  ]
}

/** Prometheus cannot log in, so the metrics name no alert and no address. */
function sendMetrics({ response }: Exchange, alerts: Alerts): void {
  const { failures, waiting } = alerts.totals()
  response.writeHead(200, { 'Content-Type': 'text/plain; version=0.0.4; charset=utf-8' })
  response.end(`# HELP bcos_webhook_failures_total Failed requests to webhooks.
# TYPE bcos_webhook_failures_total counter
bcos_webhook_failures_total ${failures}
# HELP bcos_webhook_waiting_messages Messages that no webhook has taken yet.
# TYPE bcos_webhook_waiting_messages gauge
bcos_webhook_waiting_messages ${waiting}
`)
}

function settingsOf(input: Input): AlertSettings {
  const [name, url, chosen] = [
    input.text('name').trim(),
    input.text('url').trim(),
    input.texts('kinds'),
  ]
  if (name === '' || name.length > NAME_MAX)
    throw new UsageError('name', `it needs 1 to ${NAME_MAX} characters`)
  const { protocol, username, password } = URL.canParse(url) ? new URL(url) : {}
  if ((protocol !== 'https:' && protocol !== 'http:') || username !== '' || password !== '') {
    throw new UsageError(
      'webhook',
      'its address begins with https:// or http://, and has no user name',
    )
  }
  const format = FORMATS.find((one) => one === input.text('format'))
  if (format === undefined) throw new UsageError('format', `choose one of ${FORMATS.join(', ')}`)
  const kinds = STATE_KINDS.filter((kind) => chosen.includes(kind))
  const event = chosen.includes('event')
    ? {
        group: input.number('group'),
        contract: input.text('contract').trim().toLowerCase(),
        name: input.text('event').trim(),
      }
    : undefined
  if (kinds.length + Number(event !== undefined) !== chosen.length || chosen.length === 0) {
    throw new UsageError('kinds', `choose at least one of ${STATE_KINDS.join(', ')}, event`)
  }
  const language = input.text('language') === 'zh' ? 'zh' : 'en'
  return { name, url, format, secret: input.text('secret'), language, kinds, event }
}
