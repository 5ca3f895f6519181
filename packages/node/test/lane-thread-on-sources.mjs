/** The thread of a lane on the sources of the packages, as the tests themselves run. */
import { serveLane } from '../src/threads/serve-lane.ts'

await serveLane()
