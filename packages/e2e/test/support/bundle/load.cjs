// Loads a module of the bundle beside this file. The first run of each program leaves its bytecode for the next ones.
const { existsSync, readFileSync, renameSync, writeFileSync } = require('node:fs')
const path = require('node:path')
const { Script } = require('node:vm')
const { isMainThread, threadId } = require('node:worker_threads')

/** Where V8 notes its options in bytecode. A node sets some after its start, but none that changes the bytecode. */
const OPTIONS_HASH = [12, 16]
/** A thread is terminated without an event. By this time it has run most of its code. */
const THREAD_WARM_MS = 500

const script = require.main === undefined ? 'program' : path.basename(require.main.filename)
const command =
  /^(?:alliance agent|[a-z-]+)(?= |$)/.exec(process.argv.slice(2).join(' '))?.[0] ?? ''
const cache = path.join(__dirname, [script, command, process.version, process.arch].join('-'))

function readCache() {
  if (!existsSync(cache)) return undefined
  const bytes = readFileSync(cache)
  new Script('').createCachedData().copy(bytes, OPTIONS_HASH[0], ...OPTIONS_HASH)
  return bytes
}

function writeCache() {
  const own = `${cache}-${process.pid}-${threadId}`
  try {
    if (existsSync(cache)) return
    writeFileSync(own, code.createCachedData())
    renameSync(own, cache)
  } catch {
    // The run is over, or this process runs as another user.
  }
}

const filename = [`${script}.js`, 'code.js']
  .map((name) => path.join(__dirname, name))
  .find(existsSync)
const code = new Script(readFileSync(filename, 'latin1'), { filename, cachedData: readCache() })
if (isMainThread) process.on('exit', writeCache)
else setTimeout(writeCache, THREAD_WARM_MS).unref()

const bundle = {}
code.runInThisContext()(bundle, require, (url) => import(url))
module.exports = (name) => bundle.exports[name]()
