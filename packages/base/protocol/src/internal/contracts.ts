/**
 * The addresses of native contracts, and the notes that their execution leaves. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export {
  type BlockNotes,
  type ExecutionNote,
  hiddenNoteOf,
  settlementNoteOf,
} from '../execution-notes.ts'
export { addressOfNative, addressOfNumber, NativeNumber } from '../addresses.ts'
export { SUCCESSOR_CALL, SUCCESSOR_EVENT, SUCCESSORS_ADDRESS } from '../ownership.ts'
