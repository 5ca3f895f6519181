/** Whether the tests run on the built packages, which threads load faster than sources. */
const IS_BUILT = process.env['BCOS_TS_TEST_RUN'] !== undefined

/** The program of a lane, with the same code as the tests. */
export const LANE_THREAD: URL = IS_BUILT
  ? new URL('../dist/threads/thread.js', import.meta.url)
  : new URL('./lane-thread-on-sources.mjs', import.meta.url)
