// This file is JavaScript, because some benchmarks run without a loader for TypeScript.
import { appendFileSync } from 'node:fs'

export function reportFigures(figures, row) {
  const file = process.env.FIGURES_FILE
  if (file === undefined) return
  // A value is text, because JSON has no infinite numbers.
  for (const [column, value] of Object.entries(figures))
    appendFileSync(file, `${JSON.stringify({ row, column, value: String(value) })}\n`)
}
