// @module-tag long
/** The guide on two alliances, one of which has national cryptography and TLS. Then a crash, encryption, and the loss of a machine. */
import { copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { eventually, until } from '@bcos-ts/common/internal/testing'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type Block, blocksOf, commandsOf } from './blocks.ts'
import { GuideMembers, typistOf } from './guide-members.ts'
import { BETWEEN_ALLIANCES } from './pages.ts'
import { Reader } from './reader.ts'

const NAMES = ['bank-a', 'shop']
const CERTIFICATE = 'alliance/node0/conf/rpc.crt'
let members: GuideMembers

beforeAll(async () => {
  members = new GuideMembers(await Reader.open(), NAMES)
})
afterAll(() => members.reader.shell.close())

async function found(name: string, flags: string): Promise<void> {
  const output = await members.type(
    name,
    `bcos-ts alliance create ${name} ${flags} --backup-to /mnt/backups`,
  )
  copyFileSync(members.path(name, `${name}.recovery`), members.path(`${name}.recovery`))
  writeFileSync(members.path(`${name}.words`), /Passphrase: (.*)/.exec(output)?.[1] ?? '')
  await members.type(name, 'bcos-ts group create business --table-owners')
  await until(`the group of ${name} runs`, async () =>
    (await members.view(name)).groups.some(
      (one) => one.name === 'business' && one.status === 'running',
    ),
  )
}

async function switchOnTls(name: string): Promise<void> {
  await members.type(
    name,
    `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost -addext subjectAltName=IP:127.0.0.1 -keyout alliance/node0/conf/rpc.key -out ${CERTIFICATE}`,
  )
  // A running agent edits the same file.
  await members.type(name, 'sh alliance/stop_all.sh')
  const config = members.path(name, 'alliance/node0/config.ini')
  const keys = { tls_cert: 'conf/rpc.crt', tls_key: 'conf/rpc.key' }
  writeFileSync(config, withKeys(readFileSync(config, 'utf8'), 'rpc', keys))
  await members.type(name, 'sh alliance/start_all.sh')
  await untilGroupAnswers(name)
}

const untilGroupAnswers = (name: string): Promise<unknown> =>
  eventually(() => members.type(name, 'bcos-ts balance'))

const withAddresses = (command: string): string =>
  command
    .replace('https://node.bank-a.example:8545', 'http://127.0.0.1:8545')
    .replace('https://node.shop.example:8545', `https://127.0.0.1:8546 --ca-file ${CERTIFICATE}`)

/** The line and the words in the output of `link`, as its partner types them. */
const answersTo = (printed: string): string =>
  /(bcos-link\S+\n)Your words: (.*\n)/.exec(printed)?.slice(1).join('') ?? ''

/** The commands have no terminal. So `link` first ends without an answer, and then gets the line and the words of the partner. */
async function perform(block: Block): Promise<string> {
  const commands = commandsOf(block).map(withAddresses)
  const type = (command: string, options = {}): Promise<string> =>
    members.type(typistOf(command), command, options)
  if (block.code.includes('relay link')) {
    const printed = await Promise.all(commands.map((one) => type(one, { exitCode: 3 })))
    const inputs = printed.toReversed().map(answersTo)
    return (await Promise.all(commands.map((one, at) => type(one, { input: inputs[at] })))).join('')
  }
  if (block.code.includes('relay token'))
    return (await Promise.all(commands.map((one) => type(one)))).join('')
  let output = ''
  for (const command of commands) output += await type(command)
  return output
}

const pidFile = (name: string): string => members.path(name, 'alliance/relay/relay.pid')
const relayOf = (name: string): number => Number(readFileSync(pidFile(name), 'utf8'))
const balanceOf = (name: string): Promise<string> => members.type(name, 'bcos-ts relay balance')

function plainSecretsOf(name: string): readonly string[] {
  return ['keys/relay', 'partners'].flatMap((place) =>
    readdirSync(members.path(name, 'alliance', place), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => `${entry.parentPath}/${entry.name}`)
      .filter((file) => /PRIVATE KEY|token=/.test(readFileSync(file, 'utf8'))),
  )
}

describe('two alliances', { concurrent: false, timeout: 0 }, () => {
  it('connects two alliances, creates a token and sends it', async () => {
    await Promise.all([found('bank-a', ''), found('shop', '--guomi')])
    await Promise.all([untilGroupAnswers('bank-a'), switchOnTls('shop')])
    await members.reader.follow(blocksOf(BETWEEN_ALLIANCES), perform)
    const metrics = await (await fetch(members.reader.local('http://127.0.0.1:9500'))).text()
    expect(metrics).toContain('relay_errors_total 0')
    expect(await members.type('bank-a', 'bcos-ts token list alliance')).toMatch(
      /partner-shop-\w+ +│ read +│ 2 /,
    )
    expect(await members.type('bank-a', 'bcos-ts doctor alliance || true')).toMatch(
      /relay.*it runs/,
    )
    // The service of the member has no key of these tokens.
    await members.type('bank-a', '! bcos-ts pay bank-a 1 points')
  })

  it('waits while a relay is off, and sends once', async () => {
    await members.type('shop', 'bcos-ts relay start --no-keep')
    expect(await members.type('shop', 'bcos-ts doctor alliance || true')).toContain(
      'nothing starts it',
    )
    const send = 'bcos-ts relay send shop 5 points'
    expect(await members.type('bank-a', `${send} --wait 0`, { exitCode: 3 })).toContain('Under way')
    await members.type('shop', 'bcos-ts relay start --keep')
    expect(await members.type('bank-a', send)).toMatch(/continues an earlier[^]*Delivered 5 points/)
    expect(await balanceOf('shop')).toContain('30 points')
  })

  it('is started by "bcos-ts run", also after a crash and in an encrypted folder', async () => {
    await members
      .start('bank-a', 'bcos-ts key-manager --super-key ../super.key --new --port 20000')
      .printed(/127\.0\.0\.1:\d+/)
    await members.type('bank-a', 'sh alliance/stop_all.sh')
    expect(existsSync(pidFile('bank-a'))).toBe(false)
    expect(plainSecretsOf('bank-a')).not.toEqual([])
    await members.type('bank-a', 'bcos-ts encrypt alliance --key-manager 127.0.0.1:20000')
    const run = members.start('bank-a', 'exec bcos-ts run alliance')
    const log = members.path('bank-a', 'alliance/relay/nohup.out')
    const starts = (): number => readFileSync(log, 'utf8').split('The relay runs').length
    const before = starts()
    await until('the relay runs', () => starts() > before)
    process.kill(relayOf('bank-a'), 'SIGKILL')
    await until('the relay runs again', () => starts() > before + 1)
    await untilGroupAnswers('bank-a')
    expect(await members.type('shop', 'bcos-ts relay send bank-a 10 points')).toContain('Delivered')
    expect(await members.type('bank-a', 'bcos-ts relay send shop 1 points')).toContain('Delivered')
    expect(plainSecretsOf('bank-a')).toEqual([])
    await members.type('bank-a', 'bcos-ts alliance backup')
    await run.stop()
  })

  it('comes back from the backup', async () => {
    await members.type('bank-a', 'sh alliance/stop_all.sh && rm -r alliance')
    const recover = 'bcos-ts recover ../bank-a.recovery --passphrase-file ../bank-a.words'
    expect(await members.type('bank-a', recover)).toContain('has channels to other chains')
    await untilGroupAnswers('bank-a')
    expect(plainSecretsOf('bank-a')).toEqual([])
    expect(await members.type('bank-a', 'bcos-ts relay send shop 7 points')).toContain('Delivered')
    expect(await balanceOf('bank-a')).toContain('972 points')
    expect(await balanceOf('shop')).toContain('28 points')
  })

  it('ends the access of a partner, and gives it again', async () => {
    await members.type('bank-a', 'bcos-ts relay unlink shop')
    expect(await members.type('bank-a', 'bcos-ts token list alliance')).not.toContain(
      'partner-shop',
    )
    await members.type('bank-a', 'bcos-ts relay send shop 1 points', { exitCode: 2 })
    const printed = await members.type('shop', 'bcos-ts relay link bank-a')
    const input = answersTo(printed)
    const again = await members.type('bank-a', 'bcos-ts relay link shop', { input })
    const renew = 'bcos-ts relay link bank-a --new-line'
    const wrong = answersTo(again).replace(/\n.*\n/, '\nthese are other words\n')
    expect(await members.type('shop', renew, { input: wrong, exitCode: 2 })).toContain(
      'replaced it',
    )
    await members.type('shop', renew, { input: answersTo(again) })
    expect(await members.type('shop', 'bcos-ts relay send bank-a 28 points')).toContain('Delivered')
    expect(await balanceOf('bank-a')).toContain('1000 points')
  })

  it('keeps the relay of any settings file', async () => {
    await members.type('shop', 'mkdir old && cp -r alliance/partners alliance/keys old')
    await members.type('shop', 'bcos-ts relay start --keep -f old/partners/bank-a.json')
    await members.type('shop', 'rm -r old && mv alliance/partners . && sh alliance/relay/stop.sh')
    await members.type('shop', 'sh alliance/start_all.sh')
    expect(await members.type('bank-a', 'bcos-ts relay send shop 2 points')).toContain('Delivered')
    await members.type('shop', 'mv partners alliance')
  })

  it('takes no tokens at a closed end, and begins its repair', async () => {
    const file = '-f alliance/partners/shop.json'
    await members.type('bank-a', 'bcos-ts relay repair shop', { exitCode: 1 })
    await members.type('bank-a', `bcos-ts relay close bank-a/0 ${file}`)
    expect(
      await members.type('bank-a', 'bcos-ts relay send shop 1 points', { exitCode: 1 }),
    ).toContain('relay repair shop')
    const repairs = NAMES.map((name, at) =>
      members.type(name, `bcos-ts relay repair ${NAMES[1 - at]}`, { exitCode: 3 }),
    )
    for (const output of await Promise.all(repairs))
      expect(output).toContain('Both ends are closed')
    expect(
      await members.type('bank-a', 'bcos-ts relay burn shop 1 points', { exitCode: 2 }),
    ).toContain('the surplus is only 0')
  })
})
