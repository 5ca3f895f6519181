// @module-tag system
/** The compliance suite of places: what backups, archives and index files may expect of every folder and bucket. */
import { execFileSync, spawnSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { readdir } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { EMPTY_BYTES, fromUtf8, utf8, whenLoaded } from '@bcos-ts/common/internal'
import { HANG_MS, ManualClock, until } from '@bcos-ts/common/internal/testing'
import { MockBucket, refuse } from '@bcos-ts/fixtures/chain-data/mock-bucket'
import { archiveFileName } from '@bcos-ts/storage-crud/internal/archive'
import { archivePieces } from '@bcos-ts/storage-crud/internal/maintenance'
import { afterAll, describe, expect, it } from 'vitest'
import { withClaim } from '../src/archive/archive-claim.ts'
import { assertMounted, markNewFolder } from '../src/archive/archive-mark.ts'
import { indexFilesIn } from '../src/archive/index-files.ts'
import { missingMountOf } from '../src/archive/mount-table.ts'
import { openArchive } from '../src/archive/open-archive.ts'
import { openPlace } from '../src/archive/open-place.ts'
import { type Place, refusalOf } from '../src/archive/place.ts'

const top = mkdtempSync(join(tmpdir(), 'bcos-ts-places-'))
afterAll(() => rmSync(top, { recursive: true }))

const [TEXT, LARGE] = [utf8('0123456789'), new Uint8Array(100_000)]
const FAILURE = { code: 'STORAGE_ARCHIVE' }
const upload = { drafts: top }
const newFolder = (): string => mkdtempSync(join(top, 'place-'))
const textIn = async (place: Place, name: string) => fromUtf8((await place.get(name, 10))!)

type Fault = 'hanging' | 'unmounted' | 'full' | 'read-only' | 'locked' | 'cold'

interface Subject {
  readonly address: string
  /** Returns the function that ends the fault, or `false` if this system cannot cause it. */
  readonly faults: Readonly<Record<Fault, () => (() => unknown) | false>>
}

/** Runs a command, and returns the function that runs its opposite. */
function during([program, ...words]: readonly string[], [opposite, ...others]: readonly string[]) {
  return spawnSync(program!, words).status === 0 && (() => execFileSync(opposite!, others))
}

async function folder(): Promise<Subject> {
  const address = newFolder()
  const [file, pipe] = [join(address, 'a'), join(address, 'hangs')]
  const disk = (options: string) => () =>
    during(['mount', '-t', 'tmpfs', '-o', options, 'none', address], ['umount', address])
  const faults: Subject['faults'] = {
    hanging: () => during(['mkfifo', pipe], ['rm', pipe]),
    unmounted: () => {
      renameSync(address, `${address}.away`)
      return () => renameSync(`${address}.away`, address)
    },
    full: disk('size=64k'),
    'read-only': disk('ro'),
    locked: () => during(['chattr', '+i', file], ['chattr', '-i', file]),
    cold: () => false,
  }
  return { address, faults }
}

async function bucket(hasOssRanges: boolean): Promise<Subject> {
  const mock = Object.assign(await MockBucket.start(), { hasOssRanges })
  const { fault, isLocked, isCold } = mock
  const having = (change: Partial<MockBucket>) => () => {
    Object.assign(mock, change)
    return () => Object.assign(mock, { fault, isLocked, isCold })
  }
  const faults = {
    hanging: having({ fault: (_, key) => key === 'hangs' && 'hang' }),
    unmounted: having({ fault: () => refuse(404, 'NoSuchBucket') }),
    full: having({ fault: (method) => method === 'PUT' && refuse(403, 'QuotaExceeded') }),
    'read-only': having({ fault: (method) => method !== 'GET' && refuse(403, 'AccessDenied') }),
    locked: having({ isLocked: () => true }),
    cold: having({ isCold: (key) => key === 'a' }),
  }
  return { address: mock.address, faults }
}

async function refusesWrites(place: Place): Promise<void> {
  const reason = /disk is full|disk is read-only|QuotaExceeded|AccessDenied/
  await expect(place.put('b', LARGE)).rejects.toThrow(reason)
  await expect(place.add('b', [LARGE], upload)).rejects.toThrow(reason)
  expect(await place.names('b')).toEqual([])
}

/** What holds during each fault, in a place that has the file `a`. */
const PROMISES: Readonly<Record<Fault, (place: Place, clock: ManualClock) => Promise<void>>> = {
  async hanging(place, clock) {
    const reasons: string[] = []
    // More calls than Node.js has threads for files.
    for (let i = 0; i < 8; i++)
      place.read('hangs', 0, 1).catch((error) => reasons.push(String(error)))
    expect([await openPlace(newFolder()).names(), await readdir(newFolder()), reasons]).toEqual([
      [],
      [],
      [],
    ])
    await until('all calls have failed', () => {
      clock.advance(120_000)
      return reasons.length === 8
    })
    for (const reason of reasons) expect(reason).toContain('did not answer within')
  },
  async unmounted(place) {
    const calls = [
      () => place.put('keys/b', TEXT),
      () => place.add('b', [TEXT], upload),
      () => place.names('keys/'),
      () => place.get('a', 10),
      () => place.remove('a'),
    ]
    for (const call of calls) await expect(call()).rejects.toThrow(/not mounted|NoSuchBucket/)
  },
  full: refusesWrites,
  'read-only': refusesWrites,
  async locked(place) {
    expect(await place.remove('a')).toBe('locked')
    await expect(place.put('a', utf8('other'))).rejects.toMatchObject(FAILURE)
    for (const name of ['a', 'b']) await place.put(name, TEXT)
  },
  async cold(place) {
    expect([await place.get('a', 10).catch(refusalOf), await place.names()]).toEqual([
      'cold',
      ['a'],
    ])
  },
}

describe.each([
  { kind: 'a folder', open: folder },
  { kind: 'a bucket', open: () => bucket(false) },
  { kind: 'a bucket with the ranges of OSS', open: () => bucket(true) },
])('$kind', ({ open }) => {
  it('gives back files and their parts', async () => {
    const place = openPlace((await open()).address)
    await place.put('keys/a', TEXT)
    await place.put('empty', EMPTY_BYTES)
    await place.add('b', [TEXT, TEXT], upload)
    expect([await place.names('keys/'), await place.names('data/')]).toEqual([['keys/a'], []])
    expect(await Promise.all(['keys/a', 'empty', 'b'].map((name) => textIn(place, name)))).toEqual([
      '0123456789',
      '',
      '',
    ])
    const parts = [await place.read('b', 8, 4), await place.read('b', 18, 9)]
    expect(parts.map(({ bytes, size }) => `${fromUtf8(bytes)} of ${size}`)).toEqual([
      '8901 of 20',
      '89 of 20',
    ])
    expect([await place.remove('b'), await place.remove('b'), await place.get('b', 99)]).toEqual([
      'removed',
      'removed',
      undefined,
    ])
  })

  it('holds blocks and index files, and a damaged file can be replaced', async () => {
    const { address } = await open()
    const [place, name, group] = [
      openPlace(address),
      archiveFileName(1, 1, 2),
      { groupId: 1, cipher: undefined },
    ]
    const archive = openArchive(address, { ...group, neverBlocks: true })
    await place.put(archiveFileName(1, 1, 3), TEXT)
    await expect(whenLoaded(() => archive.block(2))).rejects.toThrow('truncated')
    await place.remove(archiveFileName(1, 1, 3))
    await place.add(
      name,
      archivePieces({ ...group, first: 1, last: 2, blockOf: () => TEXT }),
      upload,
    )
    expect(await whenLoaded(() => archive.block(2))).toEqual(TEXT)
    const index = indexFilesIn({ ...group, place: address, keptBlocks: 2 })
    await index.write('a', TEXT)
    expect([await index.lastBlock(), await index.read('a', 10)]).toEqual([2, TEXT])
  })

  const faults = (Object.keys(PROMISES) as Fault[]).filter(
    (one) => one !== 'cold' || open !== folder,
  )
  it.for(faults)(
    'keeps its promises while it is %s, and works afterwards',
    async (fault, { skip }) => {
      const [subject, clock] = [await open(), new ManualClock()]
      const place = openPlace(subject.address, { deadlines: clock, timers: clock })
      await place.put('a', TEXT)
      const end = subject.faults[fault]() || skip('this fault needs root on Linux')
      await PROMISES[fault](place, clock).finally(end)
      await place.put('c', LARGE)
      expect(await textIn(place, 'a')).toBe('0123456789')
    },
  )
})

it.skipIf(process.platform === 'win32')('a program can end while its folder hangs', async () => {
  const { address, faults } = await folder()
  faults.hanging()
  const program = `
    import { openPlace } from '${new URL('../dist/archive/open-place.js', import.meta.url).href}'
    const place = openPlace(process.argv[1])
    await place.names()
    place.read('hangs', 0, 1)
    setTimeout(() => process.exit(7), 50)`
  expect(
    spawnSync(process.execPath, ['--input-type=module', '-e', program, address], {
      timeout: HANG_MS,
    }).status,
  ).toBe(7)
})

describe('the place of an archive', () => {
  it('is created once, and never in an empty mount point', async () => {
    const [point, settingsFile] = [newFolder(), join(newFolder(), 'group.1.ini')]
    const place = openPlace(join(point, 'node0'))
    // Each start has lost the data folder, as after a recovery.
    const start = () =>
      markNewFolder(
        place,
        { groupId: 1, settingsFile, dataFolder: newFolder() },
        { mayCreate: true },
      )
    await expect(start()).rejects.toThrow(/not mounted.*mkdir -p/)
    mkdirSync(join(point, 'lost+found'))
    await start()
    await assertMounted(place, 1, 0)
    rmSync(place.place, { recursive: true })
    await start()
    expect(existsSync(place.place)).toBe(false)
    mkdirSync(place.place)
    await start()
    await expect(assertMounted(place, 1, 0)).rejects.toThrow(
      'create the empty file group1-is-archived-here',
    )
    expect(readdirSync(place.place)).toEqual([])
    // Earlier releases and the command leave files without a mark.
    await place.put(archiveFileName(1, 1, 2), TEXT)
    await assertMounted(place, 1, 2)
  })

  it('is not set up on a disk that the system expects and lacks', async () => {
    const tables = { expected: join(top, 'fstab'), mounted: join(top, 'mounts') }
    writeFileSync(tables.expected, 'a / ext4\n# /old nfs\nb\t/no\\040disk/ nfs\nc /disk xfs\n')
    writeFileSync(tables.mounted, 'c /disk xfs\n')
    const folders = ['/no disk', '/no disk/a', '/no disks', '/disk/a', '/old']
    expect(await Promise.all(folders.map((one) => missingMountOf(one, tables)))).toEqual([
      '/no disk',
      '/no disk',
      undefined,
      undefined,
      undefined,
    ])
  })

  it('has one writer at a time, also if claims stay and the key of the node changes', async () => {
    const { address, faults } = await bucket(true)
    const place = openPlace(address)
    faults.locked()
    const write = (
      self: string,
      first: number,
      work = () => place.put(archiveFileName(1, first, first), TEXT),
    ) => withClaim(place, { groupId: 1, self, first }, work)
    await write('old', 1)
    await expect(write('old', 2, () => write('other', 2))).rejects.toThrow('another node')
    await place.put(archiveFileName(1, 2, 2), TEXT)
    await write('old', 2)
    await write('new', 3)
    expect(await place.names('group1-0')).toHaveLength(3)
  })
})
