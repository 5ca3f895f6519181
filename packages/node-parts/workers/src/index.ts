/**
 * Work of a node on other threads: lanes of parallel execution, long calls, and whole groups. The node provides the
 * program of the threads, and decides which parts run there.
 * @module
 */
export { openCalls, openInspector } from './calls/open-calls.ts'
export { serveGroup } from './group/serve-group.ts'
export { WorkerGroup } from './group/worker-group.ts'
export { openLane } from './lanes/open-lane.ts'
export { createThreadLanes } from './lanes/thread-lanes.ts'
