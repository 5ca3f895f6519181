export { csvHead, csvLine } from '@bcos-ts/common/internal'
