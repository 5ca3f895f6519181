import type { RunningService } from './call.ts'
import type { ServiceInit } from './host.ts'
import { shareService } from './local-port.ts'
import { Service } from './service.ts'

/** Runs the service on this thread. `undefined` while another process runs it. */
export async function openHere(
  init: ServiceInit,
  onFailure: () => void,
): Promise<RunningService | undefined> {
  const service = await Service.open(init, onFailure)
  return service && shareService(init.folder, service)
}
