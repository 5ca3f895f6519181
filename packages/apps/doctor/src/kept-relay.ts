import { join } from 'node:path'
import type { Clock } from '@bcos-ts/common'
import { isRelayRunning, managedRelayOf } from '@bcos-ts/provision/internal/autostart'
import { managedRelayFiles } from '@bcos-ts/relay/internal/partners'
import { memberPath } from '@bcos-ts/shell/internal'
import { failed, type Finding, ok, warning } from './finding.ts'
import { checkRelayContracts } from './relay-channels.ts'

const CHECK = 'relay'

/** Checks the relay that a member keeps, and its chains. A folder without one has no findings. */
export async function checkKeptRelay(folder: string, clock: Clock): Promise<readonly Finding[]> {
  try {
    const isKept = managedRelayOf(folder) !== undefined
    const files = await managedRelayFiles(folder)
    if (!isKept && files.length === 0) return []
    const chains = await Promise.all(files.map((file) => checkRelayContracts(file, clock)))
    return [checkProcess(folder, isKept), ...chains.flat()]
  } catch (error) {
    return [failed(CHECK, error)]
  }
}

function checkProcess(folder: string, isKept: boolean): Finding {
  const place = memberPath(folder, 'keptRelay')
  if (!isKept) {
    const remedy = `Complete "bcos-ts relay link", or run: bcos-ts relay start --keep -d ${folder}`
    return warning(
      CHECK,
      'nothing starts it, so messages wait, and channels without another relay expire',
      remedy,
    )
  }
  return isRelayRunning(folder)
    ? ok(CHECK, `it runs, and logs to ${join(place, 'nohup.out')}`)
    : warning(CHECK, 'it does not run', `Run sh ${join(place, 'start.sh')}, which says why.`)
}
