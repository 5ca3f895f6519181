import { CliError } from '@bcos-ts/shell/errors'
import type { CompilerPackage } from './compilers.ts'

/** The compiler reported errors, which are in the message. */
export class CompilationError extends CliError<'CLI_SOLIDITY_FAILED', { readonly source: string }> {
  constructor(source: string, reason: string, attempts?: CompilerAttempts) {
    super('CLI_SOLIDITY_FAILED', `${source} does not compile${triedWords(attempts)}: ${reason}`, {
      details: { source },
    })
  }
}

/** Compilers that refused a source although its pragma allows several. */
export interface CompilerAttempts {
  /** The compiler whose message is shown. */
  readonly version: string
  readonly tried: readonly string[]
}

function triedWords(attempts: CompilerAttempts | undefined): string {
  if (attempts === undefined) return ''
  const others = attempts.tried.filter((version) => version !== attempts.version)
  return ` with Solidity ${attempts.version}, nor with ${others.join(', ')}`
}

/** No included compiler matches the version in the sources. */
export class NoCompilerError extends CliError<
  'CLI_SOLIDITY_VERSION',
  { readonly wanted: string; readonly source: string }
> {
  constructor(source: string, wanted: string, offered: readonly string[]) {
    super(
      'CLI_SOLIDITY_VERSION',
      `${source} asks for Solidity ${wanted}, and there are ${offered.join(', ')}: change its pragma, or use another compiler and deploy its ABI and bytecode`,
      { details: { source, wanted } },
    )
  }
}

/** The sources need a compiler that the installation lacks. */
export class MissingCompilerError extends CliError<
  'CLI_SOLIDITY_NOT_INSTALLED',
  { readonly version: string; readonly packageName: string }
> {
  constructor({ version, packageName }: CompilerPackage, refusal?: string, cause?: unknown) {
    const reason = refusal === undefined ? '' : `; a newer compiler refuses the source: ${refusal}`
    super(
      'CLI_SOLIDITY_NOT_INSTALLED',
      `Solidity ${version} is not installed: npm install ${packageName}@npm:solc@${version}${reason}`,
      { details: { version, packageName }, cause },
    )
  }
}

/** A new version of a contract would misread what its deployed version has stored. */
export class StorageConflictError extends CliError<
  'CLI_SOLIDITY_STORAGE_CONFLICT',
  { readonly contract: string; readonly from: string }
> {
  constructor(contract: string, from: string, conflicts: readonly string[]) {
    const remedy =
      'keep the names, types and order of what is stored, and add new variables and members at the end'
    super(
      'CLI_SOLIDITY_STORAGE_CONFLICT',
      `the storage of ${contract} does not fit ${from}: ${[...conflicts, remedy].join('; ')}`,
      { details: { contract, from } },
    )
  }
}

/** An import or a named contract was not found. */
export class SourceNotFoundError extends CliError<
  'CLI_SOLIDITY_NOT_FOUND',
  { readonly name: string }
> {
  readonly reason: string

  constructor(name: string, reason: string) {
    super('CLI_SOLIDITY_NOT_FOUND', `no contract source ${name}: ${reason}`, { details: { name } })
    this.reason = reason
  }
}
