/**
 * ECDSA with public key recovery on secp256k1 (SEC 2 §2.4.1, RFC 6979), as the standard suite uses it.
 *
 * Signatures have 65 bytes: r (32), s (32), v (1), with v the recovery id.
 * @module
 */
export { type EcdsaEngine, type EcdsaVerifier, portableEcdsa } from '../secp256k1.ts'
