import type {
  DatabaseAddress,
  ServerStorage,
  ServerStorageInit,
  ServerView,
} from '@bcos-ts/storage-crud/server'
import { createMongoStorage, createMongoView } from '@bcos-ts/storage-mongodb'
import { HOST } from './cluster.ts'

/** The thread runs the built package. */
const threadFile = new URL('../dist/mongo-thread.js', import.meta.url)

export function addressAt(
  servers: readonly { readonly port: number }[],
  database: string,
): DatabaseAddress {
  const host = servers.map(({ port }) => `${HOST}:${port}`).join(', ')
  return { host, port: 27_017, user: '', password: '', database }
}

export async function startStorage(
  address: DatabaseAddress,
  init: Partial<ServerStorageInit> = {},
): Promise<ServerStorage> {
  const storage = openStorage(address, init)
  await storage.start()
  return storage
}

export function openStorage(
  address: DatabaseAddress,
  init: Partial<ServerStorageInit> = {},
): ServerStorage {
  return createMongoStorage({ ...address, owner: 'node0 group1', threadFile, ...init })
}

export async function startView(address: DatabaseAddress): Promise<ServerView> {
  const view = createMongoView({ ...address, threadFile })
  await view.start()
  return view
}
