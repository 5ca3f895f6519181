import { Chains } from '@bcos-ts/sdk'
import { openChainSettings, readChainSettings } from '@bcos-ts/shell/internal'
import { ConsoleStateError } from './errors.ts'

const ADVICE = 'create the file with bcos-ts relay connect, or name another one with --chains'

/** Opens the chains of a settings file. Throws `CONSOLE_STATE`, and errors of key files. */
export async function readChains(file: string): Promise<Chains> {
  const settings = await readChainSettings(
    file,
    (reason) => new ConsoleStateError(`other chains in ${file}`, `${reason}; ${ADVICE}`),
  )
  return new Chains(await openChainSettings(settings, file))
}
