/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { S3Bucket } from './archive/s3-bucket.ts'
export { setAside } from './durable-file.ts'
export { MARKER as LOST_VOTES_FILE, waitFor } from './votes/lost-votes.ts'
