/**
 * Compares output with what a page states. `…` stands for any text within a line, and alone in a line for any lines. A
 * shortened value such as `0xc862…` stands for the same value everywhere on its page, also in commands.
 * @module
 */
const SHORTENED = /0x[\da-f]+…/g

const tidy = (text: string): string => `${text.replaceAll(/ +$/gm, '').trimEnd()}\n`

export class StatedOutput {
  readonly #values = new Map<string, string>()

  /** Replaces the shortened values that were printed before. */
  complete(text: string): string {
    return text.replaceAll(SHORTENED, (short) => this.#values.get(short) ?? short)
  }

  /** Throws when they differ. */
  compare(printed: string, stated: string): void {
    const names: string[] = []
    const pattern = tidy(this.complete(stated))
      .replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`)
      .replaceAll(SHORTENED, (short) => {
        if (names.includes(short)) return `\\${names.indexOf(short) + 1}`
        names.push(short)
        return String.raw`(0x[\da-f]+)`
      })
      .replaceAll(/^…\n/gm, String.raw`(?:.*\n)*`)
      .replaceAll('…', '.*')
    const found = new RegExp(`^${pattern}$`).exec(tidy(printed))
    if (found === null) throw new Error(`it prints\n${printed}\nbut the page states\n${stated}`)
    for (const [index, name] of names.entries()) this.#values.set(name, found[index + 1] ?? '')
  }
}
