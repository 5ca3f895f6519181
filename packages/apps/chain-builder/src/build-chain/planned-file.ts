/** A planned file. `path` uses slashes and is relative to the output folder. */
export interface PlannedFile {
  readonly path: string
  readonly content: string | Uint8Array
  /** Permission bits. */
  readonly mode: number
}

/** Plans a file that everybody can read. */
export function dataFile(path: string, content: string | Uint8Array): PlannedFile {
  return { path, content, mode: 0o644 }
}

/** Plans a file that only its owner can read, such as a private key. */
export function secretFile(path: string, content: string | Uint8Array): PlannedFile {
  return { path, content, mode: 0o600 }
}

/** Plans a file that everybody can run, such as a script. */
export function programFile(path: string, content: string | Uint8Array): PlannedFile {
  return { path, content, mode: 0o755 }
}

/** Moves planned files into the subfolder `folder`. */
export function within(folder: string, files: readonly PlannedFile[]): readonly PlannedFile[] {
  return files.map((file) => ({ ...file, path: `${folder}/${file.path}` }))
}
