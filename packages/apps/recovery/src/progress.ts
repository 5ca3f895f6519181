const MIB = 1_048_576

/** Formats a progress line, such as `checking the backup: 40% of 120 MiB`. */
export const progressText = (work: string, done: number, total: number): string =>
  `${work}: ${Math.floor((100 * done) / Math.max(total, 1))}% of ${Math.ceil(total / MIB)} MiB`
