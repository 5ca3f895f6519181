/**
 * AES (FIPS 197) with keys of 16, 24 and 32 bytes, by @noble/ciphers.
 * @module
 */
export { portableAesCbc } from '../aes.ts'
