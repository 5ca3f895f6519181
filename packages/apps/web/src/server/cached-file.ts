import { statSync } from 'node:fs'

/** What a file contains now. It is read again only after a change, which costs one system call to notice. */
export class CachedFile<T> {
  readonly #file: string
  readonly #read: () => Promise<T>
  #last: { readonly version: string; readonly content: Promise<T> } | undefined

  /** `read` also decides what a missing or unreadable file means. Its failures are not kept. */
  constructor(file: string, read: () => Promise<T>) {
    this.#file = file
    this.#read = read
  }

  content(): Promise<T> {
    const version = versionOf(this.#file)
    if (version === undefined) return this.#read()
    if (version === this.#last?.version) return this.#last.content
    const content = this.#read()
    this.#last = { version, content }
    content.catch(() => (this.#last = undefined))
    return content
  }
}

function versionOf(file: string): string | undefined {
  try {
    const { ino, size, ctimeMs } = statSync(file)
    return `${ino} ${size} ${ctimeMs}`
  } catch {
    // The function that reads the file reports why it cannot be accessed.
    return undefined
  }
}
