const WIDTH = 20

/** `█████░░░░░░░░░░░░░░░ 250 of 1000` */
export function progressBar(done: number, all: number): string {
  const bar = '█'.repeat(Math.floor((WIDTH * done) / all)).padEnd(WIDTH, '░')
  return `${bar} ${done} of ${all}`
}
