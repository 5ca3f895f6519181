import { existsSync } from 'node:fs'
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import { Thread } from '@bcos-ts/common/internal/threads'
import type { CompiledContract } from '@bcos-ts/sdk'
import {
  type BuiltContract,
  compileAllSteps,
  type CompileRequest,
  type CompilerRun,
  compileWith,
  runSteps,
} from './compile-steps.ts'
import { CompilationError } from './errors.ts'
import { cacheOfUser, type CacheFolder, namedCache } from './output-cache.ts'
import { runCompiler } from './run-compiler.ts'
import { type Verification, type VerifyRequest, verifyWith } from './verify.ts'

/** The thread's program exists only in the built package. */
const PROGRAM = new URL('serve-compiler.js', import.meta.url)
const TICK_MS = 1000

/** Reports the current contract every second, with the seconds so far; `undefined` at the end. */
export type CompileProgress = (text: string | undefined, seconds?: number) => void

/**
 * Runs compilers on a separate thread. Old ones take minutes for large contracts, and connections, progress messages
 * and Ctrl-C must work in the meantime. The thread stays alive with its loaded compilers.
 */
export class CompilerThread {
  readonly #onProgress: CompileProgress
  readonly #cache: CacheFolder | false
  #thread: Thread<{ runCompiler: typeof runCompiler }> | undefined

  /** `usesCache` keeps outputs in the user's cache folder. By default, only a folder in `BCOS_TS_SOLC_CACHE` is used. */
  constructor(onProgress: CompileProgress, { usesCache }: { readonly usesCache?: boolean } = {}) {
    this.#cache = usesCache !== false && ((usesCache ? cacheOfUser() : namedCache()) ?? false)
    this.#onProgress = onProgress
  }

  /** Throws the errors of `compileContract`, and `CLI_SOLIDITY_FAILED` after {@link cancel}. */
  compile(request: CompileRequest): Promise<CompiledContract> {
    return compileWith(request, (run) => this.#runWithProgress(request.main, run))
  }

  /** The same for all contracts, interfaces and libraries of the main unit, and for the imported ones that can be deployed. */
  compileAll(request: CompileRequest): Promise<readonly BuiltContract[]> {
    return runSteps(compileAllSteps(request), (run) => this.#runWithProgress(request.main, run))
  }

  /** Compares a published source with the code on a chain. Throws `CLI_SOLIDITY_NOT_INSTALLED`, and `CLI_SOLIDITY_FAILED` after {@link cancel}. */
  verify(request: VerifyRequest): Promise<Verification> {
    return verifyWith(request, (run) => this.#runWithProgress('the source', run))
  }

  /** Cancels the current compilation. */
  cancel(): void {
    void this.close()
  }

  async close(): Promise<void> {
    const thread = this.#thread
    this.#thread = undefined
    await thread?.stop(0)
  }

  async #runWithProgress(main: string, run: CompilerRun): Promise<string> {
    const text = `compiling ${main} with Solidity ${run.compiler.version}`
    let seconds = 0
    this.#onProgress(text, 0)
    const timer = setInterval(() => {
      seconds += TICK_MS / 1000
      this.#onProgress(`${text}: ${seconds} s`, seconds)
    }, TICK_MS)
    try {
      return await this.#run(main, run)
    } finally {
      clearInterval(timer)
      this.#onProgress(undefined)
    }
  }

  async #run(main: string, run: CompilerRun): Promise<string> {
    if (!existsSync(PROGRAM)) return runCompiler(run, this.#cache)
    // The flag hides V8's warnings about the code of old compilers.
    this.#thread ??= new Thread({ entry: PROGRAM, name: 'compiler', execArgv: ['--no-warnings'] })
    const thread = this.#thread
    try {
      return await thread.call('runCompiler', run, this.#cache)
    } catch (error) {
      if (this.#thread !== thread) throw new CompilationError(main, 'the compiler was stopped')
      if (isBcosError(error) && error.code !== 'THREAD_ENDED') throw error
      // A compiler that has crashed cannot be used again.
      await this.close()
      throw new CompilationError(main, `the compiler failed: ${messageOf(error)}`)
    }
  }
}
