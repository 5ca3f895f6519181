/**
 * Stores alerts with their waiting messages. One file has both, so a message is stored together with the state or position that caused it.
 * @module
 */
import { existsSync } from 'node:fs'
import { recordOf } from '@bcos-ts/common/internal'
import { UnreadableFileError } from '@bcos-ts/shell/internal'
import { readJsonFile } from '../json-file.ts'
import type { BusinessPosition, ChosenBusiness } from './business.ts'
import type { ChosenEvent, EventPosition } from './events.ts'
import type { Language } from './texts.ts'
import type { StateKind, Trouble } from './watcher.ts'
import type { Message, Webhook } from './webhook.ts'

export interface AlertSettings extends Webhook {
  readonly name: string
  readonly language: Language
  readonly kinds: readonly StateKind[]
  readonly event?: ChosenEvent | undefined
  readonly business?: ChosenBusiness | undefined
}

export interface Alert extends AlertSettings, EventPosition, BusinessPosition {
  /** The troubles that are still open: the alert has noted their beginning. */
  open: Trouble[]
  waiting: Message[]
}

/** Reads the stored alerts. Throws `CLI_FILE_UNREADABLE`. */
export async function readAlerts(file: string): Promise<readonly Alert[]> {
  if (!existsSync(file)) return []
  const { alerts } = recordOf(await readJsonFile(file))
  if (Array.isArray(alerts) && alerts.every(isAlert)) return alerts
  if (!Array.isArray(alerts)) throw new UnreadableFileError(file, 'it has no list "alerts"')
  const position = alerts.findIndex((one) => !isAlert(one)) + 1
  throw new UnreadableFileError(
    file,
    `the alert at position ${position} is damaged; correct or remove it`,
  )
}

function isAlert(value: unknown): value is Alert {
  const { name, url, secret, kinds, open, waiting, nextBlock, business, cursor } = recordOf(value)
  const hasLists = [kinds, open, waiting].every((one) => Array.isArray(one))
  return (
    hasLists &&
    [name, secret].every((one) => typeof one === 'string') &&
    URL.canParse(String(url)) &&
    typeof nextBlock === 'number' &&
    (business === undefined ||
      (Array.isArray(recordOf(business)['kinds']) && typeof cursor === 'string'))
  )
}
