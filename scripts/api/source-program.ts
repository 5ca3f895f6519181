import { readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { isolatedDeclarationSync } from 'oxc-transform'
import ts from 'typescript'
import type { PublicModule } from './modules.ts'

const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2025,
  module: ts.ModuleKind.ESNext,
  lib: ['lib.es2025.d.ts'],
  types: [],
  strict: true,
  exactOptionalPropertyTypes: true,
  allowImportingTsExtensions: true,
  noEmit: true,
}

/** A source without the bodies of its functions, and without the imports that only those need. */
export function readDeclarations(path: string): string {
  const text = readFileSync(path, 'utf8')
  return path.endsWith('.d.ts') ? text : isolatedDeclarationSync(path, text).code
}

/** The sources behind the public modules. Packages of others are left out: reading them takes longest. */
export function sourceProgram(
  modules: readonly Pick<PublicModule, 'name' | 'source'>[],
  read: (path: string) => string = (path) => readFileSync(path, 'utf8'),
): ts.Program {
  const sources = new Map(modules.map(({ name, source }) => [name, source]))
  const host: ts.CompilerHost = {
    ...ts.createCompilerHost(OPTIONS),
    getSourceFile: (path) =>
      ts.createSourceFile(path, read(path), {
        languageVersion: ts.ScriptTarget.ES2025,
        jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
      }),
    resolveModuleNameLiterals: (specifiers, from) =>
      specifiers.map(({ text }) => {
        const path = text.startsWith('.') ? resolve(dirname(from), text) : sources.get(text)
        if (path === undefined || !path.endsWith('.ts')) return { resolvedModule: undefined }
        return { resolvedModule: { resolvedFileName: path, extension: ts.Extension.Ts } }
      }),
  }
  return ts.createProgram([...sources.values()], OPTIONS, host)
}
