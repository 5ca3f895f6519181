/** An organisation with a real folder, real blocks and documents, and backups on a clock that the test moves. */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { writeChain } from '@bcos-ts/chain-builder/internal'
import { concatBytes, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import type { SuiteName } from '@bcos-ts/crypto'
import { generateAccountKey, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import { DocumentFolder } from '@bcos-ts/documents'
import { documentPlaceOf, openNodeFolder, startNode } from '@bcos-ts/node/internal'
import { createChainLog, planOrganisation } from '@bcos-ts/provision/internal'
import { Client, generateAccount, httpTransport } from '@bcos-ts/sdk'
import { localTokenOf } from '@bcos-ts/shell/internal'
import { backUpAll, type NodeData } from '../src/back-up.ts'
import type { BackupIndex } from '../src/backup-index.ts'
import { readBackupSettings } from '../src/backup-settings.ts'
import { chainSourceOf } from '../src/chain-source.ts'
import { type OpenBackup, readBackup } from '../src/open-backup.ts'
import { type ReaderKeys, unlockRecoveryFile } from '../src/recovery-file.ts'
import { lossOfBlocks, restoreDocuments } from '../src/restore-data.ts'
import { findLostFiles, restoreFiles } from '../src/restore-files.ts'
import { restoreLedger, restoreOperations } from '../src/restore-state.ts'
import { planBackups, startBackups } from '../src/set-up.ts'

export const PASSPHRASE = 'correct horse battery staple'
export const ACCOUNT: string = `../account/ecdsa/0x${'a'.repeat(40)}.pem`
export const newKey = (): string => privateKeyToPem(generateAccountKey('secp256k1'))
export const idOf = (digit: number): string => String(digit).repeat(64)

const EXACTLY = { recursive: true, preserveTimestamps: true }

export class Member {
  readonly root: string = mkdtempSync(join(tmpdir(), 'bcos-ts-recovery-'))
  readonly machine: string = join(this.root, 'now', 'machine')
  readonly folder: string = join(this.machine, 'alliance')
  readonly backups: string = join(this.root, 'now', 'backups')
  readonly recoveryFile: string = join(this.root, 'now', 'bank.recovery')
  readonly clock: ManualClock = new ManualClock()
  keys!: ReaderKeys
  /** What the last recovery has said. */
  report = ''

  /** It has an account, one block and the document 1, all in a first backup. */
  static async create(suite: SuiteName): Promise<Member> {
    const member = new Member()
    const { folder, clock, backups: destination, recoveryFile } = member
    const ports = { p2p: 30_300, channel: 20_200, rpc: 8545, reception: 30_400 }
    const origin = { kind: 'founder', title: 'trade', approvals: 'majority' } as const
    const settings = {
      name: 'bank',
      host: '127.0.0.1',
      isLocalHost: true,
      ports,
      isGuomi: suite === 'guomi',
      origin,
    }
    await writeChain(
      {
        files: await planOrganisation({ settings, command: ['bcos-ts'], nowMs: 1_700_000_000_000 }),
      },
      folder,
    )
    member.write(ACCOUNT, newKey())
    await member.addBlock()
    await member.addDocument(1, 'the first invoice')
    const plan = await planBackups(
      { folder, name: 'bank', suite },
      { destination, recoveryFile, passphrase: PASSPHRASE },
    )
    await startBackups(plan, clock)
    member.keys = unlockRecoveryFile(plan.settings.file, PASSPHRASE, recoveryFile)
    await member.backUp()
    cpSync(join(member.root, 'now'), join(member.root, 'first'), EXACTLY)
    return member
  }

  /** Returns to the state after {@link create}. */
  reset(): void {
    rmSync(join(this.root, 'now'), { recursive: true })
    cpSync(join(this.root, 'first'), join(this.root, 'now'), EXACTLY)
  }

  dispose(): void {
    rmSync(this.root, { recursive: true })
  }

  read(path: string): string {
    return readFileSync(join(this.folder, path), 'utf8')
  }

  write(path: string, text: string): void {
    mkdirSync(dirname(join(this.folder, path)), { recursive: true })
    writeFileSync(join(this.folder, path), text)
  }

  remove(path: string): void {
    rmSync(join(this.folder, path), { recursive: true })
  }

  /** The files in the destination. */
  stored(): readonly string[] {
    const entries = readdirSync(this.backups, { recursive: true, withFileTypes: true })
    return entries
      .filter((one) => one.isFile())
      .map((one) => join(one.parentPath, one.name))
      .toSorted()
  }

  async addBlock(): Promise<void> {
    const place = join(this.folder, 'node0')
    const node = await startNode(join(place, 'config.ini'), {
      ports: { p2p: 0, channel: 0, http: 0 },
      cores: 1,
    })
    const client = new Client({
      transport: httpTransport({
        url: `http://127.0.0.1:${node.ports.http}`,
        getToken: localTokenOf(place),
      }),
      pollMs: 20,
    })
    try {
      await createChainLog({ client, account: generateAccount(await client.suite()) })
    } finally {
      await client.close()
      await node.stop()
    }
  }

  async documents(): Promise<DocumentFolder> {
    const { node } = await this.open()
    const store = new DocumentFolder(documentPlaceOf(node.group(1), node))
    await store.open()
    return store
  }

  async addDocument(digit: number, text: string): Promise<void> {
    const manifest = concatBytes(
      new Uint8Array(32),
      Uint8Array.of(0, 0, 0, text.length),
      new Uint8Array(32),
      utf8('a.txt'),
    )
    const draft = await (await this.documents()).draft(idOf(digit), manifest)
    await draft.write(1, utf8(text))
    await draft.finish('held')
  }

  async document(digit: number): Promise<string | undefined> {
    const piece = await (await this.documents()).read(idOf(digit), 1)
    return piece && fromUtf8(piece)
  }

  async open(): Promise<NodeData> {
    const node = await openNodeFolder(join(this.folder, 'node0', 'config.ini'))
    return { node, source: chainSourceOf(node, undefined) }
  }

  async height(): Promise<number | undefined> {
    return (await (await this.open()).source.head(1, 0))?.height
  }

  backUp(): Promise<BackupIndex> {
    const { folder, clock } = this
    return backUpAll({ folder, clock, settings: readBackupSettings(folder)! }, () => this.open())
  }

  /** Restores files, blocks and documents, as `bcos-ts recover` does before it starts the node. */
  async recover(choice: Parameters<typeof readBackup>[1] = {}): Promise<OpenBackup> {
    const backup = await readBackup(this.keys, choice, this.clock)
    await restoreFiles(this.folder, backup, findLostFiles(this.folder, backup))
    const { node, source } = await this.open()
    const group = node.group(1)
    this.report = ''
    const run = {
      backup,
      onProgress: () => {},
      onReport: (line: string) => void (this.report += `${line}\n`),
    }
    if ((await lossOfBlocks(backup, source, group)) !== undefined)
      await restoreLedger(run, group, { self: '0'.repeat(128), canFetch: false })
    await restoreDocuments(backup, group)
    await restoreOperations(run, this.folder, source)
    return backup
  }
}
