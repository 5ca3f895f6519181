/** Severity of a record; `LOG_LEVELS` has the order. */
export type LogLevel = 'trace' | 'debug' | 'info' | 'warn' | 'error' | 'fatal'

/** From the most verbose to the most severe. */
export const LOG_LEVELS: readonly LogLevel[] = ['trace', 'debug', 'info', 'warn', 'error', 'fatal']

/** Data of a log record. Never pass a secret, such as a key or a password. */
export type LogFields = Readonly<Record<string, string | number | bigint | boolean | undefined>>

/**
 * Logger of a component. Check {@link Logger.isOn} before you compute expensive fields. Log per block, not per
 * transaction.
 */
export interface Logger {
  isOn(level: LogLevel): boolean
  log(level: LogLevel, message: string, fields?: LogFields): void
  trace(message: string, fields?: LogFields): void
  debug(message: string, fields?: LogFields): void
  info(message: string, fields?: LogFields): void
  warn(message: string, fields?: LogFields): void
  error(message: string, fields?: LogFields): void
  /** A logger that adds these labels to its records, such as `g:1`, `CONSENSUS`, `PBFT`. */
  child(...badges: readonly string[]): Logger
}

/** Writes log records: labels, message and data. */
export interface LogSink {
  isOn(level: LogLevel, badges: readonly string[]): boolean
  write(record: LogRecord): void
}

/** What a sink receives for one call of a logger, not yet formatted. */
export interface LogRecord {
  readonly level: LogLevel
  readonly badges: readonly string[]
  readonly message: string
  readonly fields: LogFields
}

const NO_FIELDS: LogFields = {}

class SinkLogger implements Logger {
  readonly #sink: LogSink
  readonly #badges: readonly string[]

  constructor(sink: LogSink, badges: readonly string[]) {
    this.#sink = sink
    this.#badges = badges
  }

  isOn(level: LogLevel): boolean {
    return this.#sink.isOn(level, this.#badges)
  }

  // The methods return the result of the sink, so that `guardedLogger` can catch the rejection of an async `write`.
  log(level: LogLevel, message: string, fields: LogFields = NO_FIELDS): void {
    if (!this.isOn(level)) return
    return this.#sink.write({ level, badges: this.#badges, message, fields })
  }

  trace(message: string, fields?: LogFields): void {
    return this.log('trace', message, fields)
  }
  debug(message: string, fields?: LogFields): void {
    return this.log('debug', message, fields)
  }
  info(message: string, fields?: LogFields): void {
    return this.log('info', message, fields)
  }
  warn(message: string, fields?: LogFields): void {
    return this.log('warn', message, fields)
  }
  error(message: string, fields?: LogFields): void {
    return this.log('error', message, fields)
  }

  child(...badges: readonly string[]): Logger {
    return new SinkLogger(this.#sink, [...this.#badges, ...badges])
  }
}

/** The sink decides which levels are on, and where records go. */
export function createLogger(sink: LogSink): Logger {
  return new SinkLogger(sink, [])
}

/** Discards everything: the default where a logger is optional. */
export const silentLogger: Logger = createLogger({ isOn: () => false, write: () => {} })
