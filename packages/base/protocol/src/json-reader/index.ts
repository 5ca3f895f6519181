/**
 * Reads JSON as tolerantly as jsoncpp 1.7.7, the library of C++ nodes. Native contracts need the same values and the
 * same errors.
 * @module
 */
export { formatDouble } from './double.ts'
export { type ParsedJson, readJson, readJsonMembers } from './read.ts'
