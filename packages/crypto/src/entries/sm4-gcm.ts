/**
 * SM4 in Galois/Counter Mode (NIST SP 800-38D, RFC 8998 §2.1) with a nonce of 12 bytes and a tag of 16 bytes.
 * @module
 */
export { type GcmEngine, portableSm4Gcm } from '../sm4-gcm.ts'
