/**
 * The honest member encrypts its folder, so that all later steps meet encrypted files.
 * @module
 */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { sleep } from '@bcos-ts/common/internal'
import { knownCiphers, type MemberCipher, memberKeyId } from '@bcos-ts/shell/internal/secrets'
import { findSecrets, keysIn } from '../../../support/secrets-in-files.ts'
import { KEY_MANAGER_PORT, SITE } from '../machine.ts'
import { lastWords, startServer, stopServers } from '../programs.ts'
import { currentTask, replace, time } from '../system.ts'
import { move, type Moves, skip, type World } from '../world.ts'

const PLACE = join(SITE, 'key-manager')
const SUPER_KEY = join(SITE, 'super.key')

// With one set of data keys for all programs, one that forgets to ask the key manager would still work.
const ciphersOfTasks = new WeakMap<object, Map<string, MemberCipher>>()
function ownCiphers(): Map<string, MemberCipher> {
  const task = currentTask() ?? knownCiphers
  return ciphersOfTasks.get(task) ?? ciphersOfTasks.set(task, new Map()).get(task)!
}
replace(knownCiphers, {
  has: (id: string) => ownCiphers().has(id),
  get: (id: string) => ownCiphers().get(id),
  set: (id: string, cipher: MemberCipher) => ownCiphers().set(id, cipher),
})

function startKeyManager({ features }: World): Promise<void> {
  const flags = `${existsSync(SUPER_KEY) ? '' : '--new'} ${features.suite === 'guomi' ? '--guomi' : ''}`
  const files = `--super-key ${SUPER_KEY} --audit ${SITE}/key-manager.log`
  return startServer(PLACE, `key-manager ${files} --port ${KEY_MANAGER_PORT} ${flags}`)
}

/** The option with which the new root key of an encrypted member gets an encrypted folder. */
export const keyManagerOption = ({ home }: World): string =>
  memberKeyId(home.folder) === undefined ? '' : ` --key-manager 127.0.0.1:${KEY_MANAGER_PORT}`

const assertEncrypted = ({ home }: World): unknown => memberKeyId(home.folder) ?? skip()

/** Searches the folder of the stopped member for its keys, and for what its staff has paid with hidden money. */
async function search({ home, model, report }: World): Promise<void> {
  const copy = join(SITE, 'plain-copy')
  for (const part of ['keys', 'accounts', 'cert', 'gmcert', 'sdk', 'node0/conf'])
    if (existsSync(join(home.folder, part)))
      await home.must(`encrypt ${home.folder}/${part} --plain-copy ${copy}/${part}`)
  const keys = keysIn(copy)
  rmSync(copy, { recursive: true })
  const words = [/"(?:amount|reference|invoiceNumber)":/, /repaid\/\d+\/\d/]
  const found = findSecrets(home.folder, [
    ...keys,
    ...words,
    ...model.orders.map(({ key }) => new RegExp(`${key}\\b`)),
  ])
  if (found.length > 0) report('consent', 'an encrypted folder reveals a secret', found.join('\n'))
}

export const ENCRYPTION: Moves = {
  /** Also a second time, which must change nothing. */
  encrypt: move({
    weights: { losses: 3, keys: 1, orders: 0.5 },
    draw: () => ({}),
    async take(world) {
      const { home, office } = world
      await startKeyManager(world)
      await home.stop()
      await home.must(`encrypt ${home.folder} --key-manager 127.0.0.1:${KEY_MANAGER_PORT}`)
      await search(world)
      await home.start()
      await office.open()
    },
  }),

  stealDisk: move({
    weights: { losses: 1, keys: 0.5 },
    needs: ['encrypt'],
    draw: () => ({}),
    async take(world) {
      assertEncrypted(world)
      await world.home.stop()
      await search(world)
      await world.home.start()
      await world.office.open()
    },
  }),

  /** After a power failure, the key manager comes back two minutes later than the member. */
  awaitKeyManager: move({
    weights: { losses: 1 },
    needs: ['encrypt'],
    isHeavy: true,
    draw: () => ({}),
    async take(world) {
      const { home, office, report } = world
      assertEncrypted(world)
      await home.stop()
      await stopServers(PLACE)
      const main = join(home.folder, 'keys/service.secret')
      const read = (): string => (existsSync(main) ? readFileSync(main, 'utf8') : '')
      const before = read()
      const { text } = await home.run('balance')
      if (!text.includes('the key manager at') || read() !== before)
        report('error', 'a missing key manager is taken for something else', text)
      const starts = [
        startServer(join(home.folder, 'node0'), `start -c ${home.folder}/node0/config.ini`),
        startServer(
          join(home.folder, 'agent'),
          `alliance agent ${home.folder}/agent/settings.json`,
        ),
        office.open(),
      ]
      await sleep(time, 2000)
      time.leap(120_000)
      await sleep(time, 2000)
      if ((lastWords().match(/Waiting for the key manager/g) ?? []).length < 2)
        report('error', 'a member does not say that it waits for its key manager', lastWords())
      await startKeyManager(world)
      await Promise.all(starts)
      await home.start()
    },
  }),
}
