/**
 * SoftHSM, a PKCS#11 module that keeps keys in files. Each use has a folder and a configuration of its own.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { privateKeyFromPem } from '../src/key-file/index.ts'

const PLACES = [
  '/usr/lib/softhsm/libsofthsm2.so',
  '/usr/lib64/pkcs11/libsofthsm2.so',
  '/usr/local/lib/softhsm/libsofthsm2.so',
  '/opt/homebrew/lib/softhsm/libsofthsm2.so',
]

/** Path of the module; `undefined` where SoftHSM is not installed. */
export const SOFTHSM: string | undefined = PLACES.find((path) => existsSync(path))

/** For the titles of tests that are skipped without SoftHSM. */
export const SOFTHSM_HINT: string =
  SOFTHSM === undefined ? ' (skipped: install the Debian package softhsm2)' : ''

/** Whether `pkcs11-tool` is installed. */
export const HAS_OPENSC: boolean = spawnSync('pkcs11-tool', ['--help']).error === undefined

export interface SoftToken {
  readonly module: string
  readonly token: string
  readonly pin: string
  /** Stores a key pair, as text in PKCS#8. */
  addKey(label: string, pem: string): void
  /** Creates a key pair that needs the PIN for each signature. Needs {@link HAS_OPENSC}. */
  addCardKey(label: string): void
  /** Creates a key pair that can also derive secrets, and returns its address. Needs {@link HAS_OPENSC}. */
  generateKey(label: string, ...flags: readonly string[]): string
  /** SoftHSM has no SM2. Compiles `sm2-module.c` for this key, and returns its address. */
  addSm2Key(label: string, pem: string): string
  /** What a key file contains in place of this key. */
  addressOf(label: string): string
  /** Takes the files of the token away, or puts them back. */
  setPresent(isPresent: boolean): void
  /** Compiles `wide-module.c` in front of this module, and returns its path. */
  wideModule(): string
  /** The same for `faulty-module.c`. */
  faultyModule(): string
  setFault(fault: 'silent' | 'crashing' | 'locked' | 'strict' | 'no-new-keys', isOn: boolean): void
  dispose(): void
}

function run(...args: readonly string[]): void {
  const { status, stdout, stderr } = spawnSync('softhsm2-util', args, { encoding: 'utf8' })
  if (status !== 0) throw new Error(`softhsm2-util ${args[0]}: ${stdout}${stderr}`)
}

function compile(source: string, path: string, ...flags: readonly string[]): string {
  execFileSync('gcc', [
    '-shared',
    '-fPIC',
    ...flags,
    '-o',
    path,
    join(import.meta.dirname, source),
    '-ldl',
  ])
  return path
}

/** Creates a token. SoftHSM reads its configuration only once in a process, so each token gets a copy of the module. */
export function createSoftToken(): SoftToken {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-softhsm-'))
  const tokens = join(folder, 'tokens')
  mkdirSync(tokens)
  const module = join(folder, 'libsofthsm2.so')
  copyFileSync(SOFTHSM ?? '', module)
  const configuration = join(folder, 'softhsm2.conf')
  writeFileSync(configuration, `directories.tokendir = ${tokens}\nlog.level = ERROR\n`)
  process.env['SOFTHSM2_CONF'] = configuration
  const [token, pin] = ['the bank', '1234']
  run('--init-token', '--free', '--label', token, '--so-pin', '5678', '--pin', pin)
  let keys = 0
  const pinFile = join(folder, 'pin.txt')
  writeFileSync(pinFile, `${pin}\n`)
  const addressOf = (label: string): string =>
    `pkcs11:token=the%20bank;object=${label}?module-path=${module}&pin-source=${pinFile}`
  const generate = (label: string, ...flags: readonly string[]): string => {
    const login = ['--module', module, '--token-label', token, '--login', '--pin', pin]
    const pair = ['--keypairgen', '--key-type', 'EC:secp256k1', '--label', label, ...flags]
    execFileSync('pkcs11-tool', [...login, ...pair], { stdio: 'pipe' })
    return addressOf(label)
  }
  return {
    module,
    token,
    pin,
    addKey(label, pem) {
      const file = join(folder, 'key.pem')
      writeFileSync(file, pem)
      keys++
      const id = keys.toString(16).padStart(2, '0')
      run('--import', file, '--token', token, '--label', label, '--id', id, '--pin', pin)
      rmSync(file)
    },
    addCardKey: (label) => void generate(label, '--always-auth'),
    generateKey: (label, ...flags) => generate(label, '--usage-sign', '--usage-derive', ...flags),
    addressOf,
    addSm2Key(label, pem) {
      const [file, path] = [join(folder, `${label}.pem`), join(folder, `${label}.so`)]
      writeFileSync(file, pem)
      const point = privateKeyFromPem(pem).publicKey.join(',')
      compile('sm2-module.c', path, `-DREAL="${module}"`, `-DKEY="${file}"`, `-DPOINT=${point}`)
      return `${generate(label).replace(module, path)}&x-sm2-mechanism=0x80000001`
    },
    setPresent(isPresent) {
      if (isPresent) renameSync(`${tokens}.away`, tokens)
      else renameSync(tokens, `${tokens}.away`)
    },
    wideModule: () => compile('wide-module.c', join(folder, 'wide.so'), `-DREAL="${module}"`),
    faultyModule: () =>
      compile(
        'faulty-module.c',
        join(folder, 'faulty.so'),
        `-DREAL="${module}"`,
        `-DFOLDER="${folder}"`,
      ),
    setFault: (fault, isOn) =>
      isOn ? writeFileSync(join(folder, fault), '') : rmSync(join(folder, fault)),
    dispose: () => rmSync(folder, { recursive: true }),
  }
}
