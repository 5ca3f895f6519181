/**
 * The parts of a node as its own packages use them. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { InvalidOptionError } from '../errors.ts'
export { answerByText, localEntrance } from '../local-entrance.ts'
