import { messageOf } from '@bcos-ts/common/internal'
import { readText, UnreadableFileError } from '@bcos-ts/shell/internal'

/** Reads a file that people may have edited. Throws `CLI_FILE_UNREADABLE`, which names the line and quotes nothing. */
export async function readJsonFile(file: string): Promise<unknown> {
  const text = await readText(file)
  try {
    return JSON.parse(text)
  } catch {
    throw new UnreadableFileError(
      file,
      `it is not JSON: correct line ${faultyLine(text)}, or the end of the line before`,
    )
  }
}

/** The parser gives no position for some faults, so this finds the shortest start of the text that has one. */
function faultyLine(text: string): number {
  const lines = text.split('\n')
  let [low, high] = [1, lines.length]
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    if (canContinue(`${lines.slice(0, middle).join('\n')}\n`)) low = middle + 1
    else high = middle
  }
  return low
}

function canContinue(start: string): boolean {
  try {
    JSON.parse(start)
    return true
  } catch (error) {
    return new RegExp(`^Unexpected end|at position ${start.length}\\b`).test(messageOf(error))
  }
}
