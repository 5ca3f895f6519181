/** A planned file. `path` uses slashes and is relative to the output folder. */
export interface PlannedFile {
  readonly path: string
  readonly content: string | Uint8Array
  /** Permission bits. */
  readonly mode: number
}

export function dataFile(path: string, content: string | Uint8Array): PlannedFile {
  return { path, content, mode: 0o644 }
}

/** A private key, readable only for its owner. */
export function secretFile(path: string, content: string | Uint8Array): PlannedFile {
  return { path, content, mode: 0o600 }
}

export function programFile(path: string, content: string | Uint8Array): PlannedFile {
  return { path, content, mode: 0o755 }
}

/** The same files in a subfolder. */
export function within(folder: string, files: readonly PlannedFile[]): readonly PlannedFile[] {
  return files.map((file) => ({ ...file, path: `${folder}/${file.path}` }))
}
