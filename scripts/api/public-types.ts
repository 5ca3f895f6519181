import type ts from 'typescript'
import { type PublicModule, publicModules } from './modules.ts'
import { readDeclarations, sourceProgram } from './source-program.ts'

/** The entry files of all packages, with the program of their sources. Reading them takes seconds, so do it once. */
export interface PublicSources {
  readonly modules: readonly PublicModule[]
  readonly program: ts.Program
}

export function publicSources(): PublicSources {
  const modules = publicModules()
  return { modules, program: sourceProgram(modules, readDeclarations) }
}
