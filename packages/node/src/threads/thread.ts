/** The program of every thread of a node: lanes, long calls, snapshots, backups and whole groups. */
import { serveLane } from './serve-lane.ts'

await serveLane()
