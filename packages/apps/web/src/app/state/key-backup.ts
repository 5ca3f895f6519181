import { callServer } from '../net/server.ts'

/**
 * Lets an organisation with backups save a new key before it is used. Throws an error with the reason if that fails.
 * `label` is `viewing`, or the address of an account.
 */
export async function backUpKey(label: string, fileOf: () => Promise<string>): Promise<void> {
  const { isKept } = await callServer<{ readonly isKept: boolean }>('keys')
  if (isKept) await callServer('keys', { label, secret: await fileOf() })
}
