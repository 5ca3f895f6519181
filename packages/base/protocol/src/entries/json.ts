/**
 * Writes JSON with the same bytes as jsoncpp 1.7.7, which C++ nodes use for answers, pushed receipts and the output of
 * native contracts (protocol/json-rpc §2, protocol/pushes §1, protocol/system-contracts §3).
 * @module
 */
export { compactJson, type JsonValue, styledJson } from '../json.ts'
