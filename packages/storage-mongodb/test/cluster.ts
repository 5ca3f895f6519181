/**
 * MongoDB servers on loopback, with their data in a temporary folder.
 * @module
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type DatabaseServer, reservePorts } from '@bcos-ts/testing/servers'
import { type Document, MongoClient, type MongoClientOptions } from 'mongodb'

export const HOST = '127.0.0.1'

const FOLDER = [
  process.env['BCOS_TS_MONGODB'] ?? '',
  ...(process.env['PATH'] ?? '').split(delimiter),
].find(
  (folder) =>
    folder !== '' && existsSync(join(folder, 'mongod')) && existsSync(join(folder, 'mongos')),
)

export const hasMongo: boolean = FOLDER !== undefined
export const WHY_NO_MONGO: string | undefined = hasMongo
  ? undefined
  : 'mongod and mongos are missing: install MongoDB, or name their folder in BCOS_TS_MONGODB'
/** For the title of a test. */
export const MONGO_NOTE: string = hasMongo ? '' : ` (skipped: ${WHY_NO_MONGO})`

/** One process. */
export class Server {
  readonly port: number
  readonly #program: string
  readonly #options: readonly string[]
  #child: ChildProcess | undefined

  constructor(program: 'mongod' | 'mongos', port: number, options: readonly string[]) {
    this.port = port
    this.#program = join(FOLDER ?? '', program)
    this.#options = options
  }

  get address(): string {
    return `${HOST}:${this.port}`
  }

  get pid(): number {
    return this.#child?.pid ?? 0
  }

  /** Resolves when it listens. */
  async start(): Promise<void> {
    const options = [
      '--port',
      String(this.port),
      '--bind_ip',
      HOST,
      '--nounixsocket',
      '--quiet',
      ...this.#options,
    ]
    const child = spawn(this.#program, [
      ...options,
      ...parameters({ diagnosticDataCollectionEnabled: false, enableTestCommands: 1 }),
    ])
    this.#child = child
    let output = ''
    await new Promise<void>((resolve, reject) => {
      child.once('close', () => reject(new Error(`${this.#program} ended: ${output}`)))
      const onData = (some: Uint8Array): void => {
        output = output.slice(-2000) + String(some)
        if (output.includes('Waiting for connections')) resolve()
      }
      child.stdout.on('data', onData)
      child.stderr.on('data', onData)
    })
  }

  /** As a power failure does. */
  async kill(): Promise<void> {
    const child = this.#child
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return
    child.kill('SIGKILL')
    await once(child, 'exit')
  }

  /** Holds back the next command with one of these names. The result resolves when that command has arrived. */
  async holdBack(...names: readonly string[]): Promise<() => Promise<unknown>> {
    const data = {
      failCommands: names,
      failInternalCommands: true,
      blockConnection: true,
      blockTimeMS: 5000,
    }
    const { count } = await this.command({
      configureFailPoint: 'failCommand',
      mode: { times: 1 },
      data,
    })
    return () =>
      this.command({ waitForFailPoint: 'failCommand', timesEntered: count + 1, maxTimeMS: 120_000 })
  }

  /** Runs a command of the database `admin` on this very process. */
  async command(command: Document, options: MongoClientOptions = {}): Promise<Document> {
    const client = new MongoClient(`mongodb://${this.address}`, {
      directConnection: true,
      minHeartbeatFrequencyMS: 50,
      ...options,
    })
    try {
      return await client.db('admin').command(command)
    } finally {
      await client.close()
    }
  }
}

const parameters = (values: object): string[] =>
  Object.entries(values).flatMap(([name, value]) => ['--setParameter', `${name}=${value}`])

/** Starts servers, and ends all of them. */
export class Cluster {
  readonly folder: string = mkdtempSync(join(tmpdir(), 'bcos-ts-mongodb-'))
  readonly routers: Server[] = []
  readonly shards: (readonly Server[])[] = []
  readonly #servers: Server[] = []
  readonly #cacheGigabytes: number

  constructor(cacheGigabytes = 0.25) {
    this.#cacheGigabytes = cacheGigabytes
  }

  get pids(): readonly number[] {
    return this.#servers.map(({ pid }) => pid)
  }

  async server(options: readonly string[] = []): Promise<Server> {
    const port = await reservePorts(1)
    const data = join(this.folder, String(port))
    mkdirSync(data)
    return this.#start(
      new Server('mongod', port, [
        '--dbpath',
        data,
        '--wiredTigerCacheSizeGB',
        String(this.#cacheGigabytes),
        ...options,
      ]),
    )
  }

  async #start(server: Server): Promise<Server> {
    this.#servers.push(server)
    await server.start()
    return server
  }

  /** Resolves when it has a primary. */
  async replicaSet(
    name: string,
    { size = 1, options = [] as readonly string[] } = {},
  ): Promise<Server[]> {
    const servers = await Promise.all(
      Array.from({ length: size }, () =>
        this.server(['--replSet', name, '--oplogSize', '200', ...options]),
      ),
    )
    const members = servers.map(({ address: host }, _id) => ({ _id, host }))
    const settings = { electionTimeoutMillis: 3000, heartbeatIntervalMillis: 500 }
    await servers[0]?.command({ replSetInitiate: { _id: name, members, settings } })
    await primaryOf(servers)
    return servers
  }

  /** A cluster with a shard for each number of members. */
  async shard(sizes: readonly number[], routers = 1): Promise<this> {
    const [[config], ...sets] = await Promise.all([
      this.replicaSet('config', { options: ['--configsvr'] }),
      ...sizes.map((size, index) => this.#shardServers(index, size)),
    ])
    const options = ['--configdb', `config/${config?.address}`]
    const start = async (): Promise<Server> =>
      this.#start(new Server('mongos', await reservePorts(1), options))
    this.routers.push(...(await Promise.all(Array.from({ length: routers }, start))))
    for (const set of sets) await this.addShard(set)
    return this
  }

  #shardServers(index: number, size: number): Promise<Server[]> {
    return this.replicaSet(`shard${index}`, { size, options: ['--shardsvr'] })
  }

  async addShard(started?: readonly Server[]): Promise<void> {
    const index = this.shards.length
    const set = started ?? (await this.#shardServers(index, 1))
    await this.routers[0]?.command({
      addShard: `shard${index}/${set.map(({ address }) => address).join(',')}`,
    })
    this.shards.push(set)
  }

  async dispose(): Promise<void> {
    await Promise.all(this.#servers.map((server) => server.kill()))
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 10 })
  }
}

/** Waits for an election. */
export async function primaryOf(
  servers: readonly Server[],
  options: MongoClientOptions = {},
): Promise<Server> {
  for (;;) {
    for (const server of servers) {
      const hello = await server
        .command({ hello: 1 }, { serverSelectionTimeoutMS: 500, ...options })
        .catch(() => undefined)
      if (hello?.['isWritablePrimary'] === true) return server
    }
    await sleep(100)
  }
}

/** A replica set of one member without users, for tests that treat all database servers alike. */
export async function startMongoServer(): Promise<
  Pick<DatabaseServer, 'port' | 'user' | 'password' | 'dispose'>
> {
  const cluster = new Cluster()
  const [server] = await cluster.replicaSet('one')
  return { port: server!.port, user: '', password: '', dispose: () => cluster.dispose() }
}
