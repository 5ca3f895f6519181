/**
 * Says which keys of a member are plain files. In a member that is not encrypted that is no fault, because an encrypted
 * volume can protect them unseen.
 * @module
 */
import { messageOf } from '@bcos-ts/common/internal'
import { findPlainFiles } from '@bcos-ts/provision/internal/encrypt'
import { memberKeyId, pathIn } from '@bcos-ts/shell/internal/secrets'
import { type Finding, ok, warning, wrong } from './finding.ts'
import { say } from './messages.ts'

const CHECK = say('plainKeysCheck')
const SHOWN_MAX = 20

/** One finding. It needs no key manager. */
export function checkKeyFiles(folder: string): Finding {
  const listed = (files: readonly string[]): string => {
    const shown = files.slice(0, SHOWN_MAX).map((file) => pathIn(folder, file))
    const rest = files.length - shown.length
    return `${shown.join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`
  }
  const remedy = `Stop the member, and run "bcos-ts encrypt ${folder}".`
  let isEncrypted = false
  try {
    isEncrypted = memberKeyId(folder) !== undefined
    const { own, others } = findPlainFiles(folder)
    if (isEncrypted && own.length > 0)
      return wrong(CHECK, `the member is encrypted, but not ${listed(own)}`, remedy)
    const texts = [
      own.length > 0 &&
        `whoever has this disk can read ${listed(own)}; use an encrypted volume, or stop the member and run "bcos-ts encrypt ${folder}"`,
      others.length > 0 && `only an encrypted volume protects ${listed(others)}`,
    ].filter((text) => text !== false)
    return ok(CHECK, texts.length > 0 ? texts.join('; ') : 'none')
  } catch (error) {
    const detail = `they are not known: ${messageOf(error)}`
    return isEncrypted
      ? warning(CHECK, detail, 'Run this as the owner of the folder.')
      : ok(CHECK, detail)
  }
}
