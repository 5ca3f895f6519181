/**
 * Gives the figures of one round to `npm run figures`, if that command has started the benchmark. The keys name columns
 * in `measurements.ts`. A benchmark that fills several rows of its table names the row.
 */
export function reportFigures(
  figures: Readonly<Record<string, number | undefined>>,
  row?: string,
): void
