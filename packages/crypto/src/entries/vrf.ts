/**
 * The verifiable random function with which rPBFT selects its working sealers. Contracts verify it at address 0x5006.
 * It uses ristretto255 (RFC 9496) with SHA3-512 (protocol/rpbft §5, protocol/system-contracts §13).
 *
 * A public key has 64 hexadecimal digits. A proof has three times as many: gamma, c and s, with scalars in
 * little-endian order. There are two encodings, which the proof itself distinguishes: see `VrfForm`.
 * @module
 */
export { vrfProofToHash, vrfProve, type VrfProveOptions, vrfPublicKey, vrfVerify } from '../vrf.ts'
