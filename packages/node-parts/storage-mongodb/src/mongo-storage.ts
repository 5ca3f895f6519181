import {
  createServerStorage,
  createServerView,
  type ServerKind,
  type ServerStorage,
  type ServerStorageInit,
  type ServerView,
  type ServerViewInit,
} from '@bcos-ts/storage-crud/internal/server'

/** MongoDB, and the program of its thread. */
export function mongoKind(): ServerKind {
  return {
    system: 'mongodb',
    threadFile: new URL('mongo-thread.js', import.meta.url),
    readsConcurrently: true,
  }
}

/** The tables in a database of MongoDB. `host` may list several routers, or members of a replica set: `a,b:27018`. */
export function createMongoStorage(init: ServerStorageInit): ServerStorage {
  return createServerStorage(mongoKind(), init)
}

/** The tables of a node's database for another process, such as a server for queries. */
export function createMongoView(init: ServerViewInit): ServerView {
  return createServerView(mongoKind(), init)
}
