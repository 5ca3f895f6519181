import type { LogLevel, LogRecord } from '@bcos-ts/common'

const LEVEL_NAMES: Readonly<Record<LogLevel, string>> = {
  trace: 'trace',
  debug: 'debug',
  info: 'info',
  warn: 'warning',
  error: 'error',
  fatal: 'fatal',
}

const two = (value: number): string => String(value).padStart(2, '0')

/** Local time. */
function day(time: Date): string {
  return `${time.getFullYear()}-${two(time.getMonth() + 1)}-${two(time.getDate())}`
}

/**
 * Formats a record as monitoring tools of 2.x expect it (protocol/files §13): `level|YYYY-mm-dd
 * HH:MM:SS.ffffff|[badge][badge]message,key=value`.
 */
export function formatRecord(record: LogRecord, nowMs: number): string {
  const time = new Date(nowMs)
  const clock = `${two(time.getHours())}:${two(time.getMinutes())}:${two(time.getSeconds())}`
  const fraction = String(time.getMilliseconds()).padStart(3, '0')
  let line = `${LEVEL_NAMES[record.level]}|${day(time)} ${clock}.${fraction}000|`
  for (const badge of record.badges) line += `[${badge}]`
  // In 2.x, only this badge is followed by a blank.
  if (record.badges.at(-1) === 'Service') line += ' '
  line += singleLine(record.message)
  for (const [key, value] of Object.entries(record.fields)) {
    if (value !== undefined) line += `,${key}=${singleLine(String(value))}`
  }
  return `${line}\n`
}

/** Data of a peer or client must not create new records. */
function singleLine(text: string): string {
  return text.replace(/[\r\n]+/g, ' ')
}

/** `log_2026112209.00.log`: the hour of its start, and a number when there are several. */
export function logFileName(prefix: string, nowMs: number, part: number): string {
  const time = new Date(nowMs)
  const hour = `${day(time).replaceAll('-', '')}${two(time.getHours())}`
  return `${prefix}_${hour}.${two(part)}.log`
}
