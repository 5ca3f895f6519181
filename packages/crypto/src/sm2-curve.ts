/**
 * The constants of SM2 that its engines share.
 * @module
 */
import { bigIntToBytes, concatBytes, utf8 } from '@bcos-ts/common'
import {
  weierstrass,
  type WeierstrassOpts,
  type WeierstrassPointCons,
} from '@noble/curves/abstract/weierstrass.js'

/** The default user id, and the only one of chains and certificates (protocol/cryptography §4). */
export const SM2_USER_ID = '1234567812345678'

/** Curve parameters, GB/T 32918.5-2017 §2. */
export const CURVE: WeierstrassOpts<bigint> = {
  p: 0xfffffffeffffffffffffffffffffffffffffffff00000000ffffffffffffffffn,
  a: 0xfffffffeffffffffffffffffffffffffffffffff00000000fffffffffffffffcn,
  b: 0x28e9fa9e9d9f5e344d5a9e4bcf6509a7f39789f515ab8f92ddbcbd414d940e93n,
  n: 0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123n,
  h: 1n,
  Gx: 0x32c4ae2c1f1981195f9904466a39c9948fe30bbff2660be1715a4589334c74c7n,
  Gy: 0xbc3736a2f4f6779c59bdcee36b692153d0a9877cc62a474002df32e52139f0a0n,
}

/** Points of sm2p256v1, for protocols built on the curve (key agreement, encryption). */
export const Sm2Point: WeierstrassPointCons<bigint> = /* @__PURE__ */ weierstrass(CURVE)

/** What precedes the public key in the message whose hash is `Z`. */
export const Z_HEAD: Uint8Array = /* @__PURE__ */ (() =>
  concatBytes(
    Uint8Array.of(0x00, 0x80), // length of the user id in bits
    utf8(SM2_USER_ID),
    bigIntToBytes(CURVE.a, 32),
    bigIntToBytes(CURVE.b, 32),
    bigIntToBytes(CURVE.Gx, 32),
    bigIntToBytes(CURVE.Gy, 32),
  ))()
