// Numbers modulo n, the order of the group. All of them are below n.
#pragma once
#include "number.h"

static const Number ORDER = {{0xbfd25e8cd0364141, 0xbaaedce6af48a03b, 0xfffffffffffffffe, -1ull}};
// 2^256 modulo n, 129 bits.
static const Number ORDER_FOLD = {{0x402da1732fc9bebf, 0x4551231950b75fc4, 1}};

static void scalar_reduce(Number *a) {
  if (!is_less(a, &ORDER)) subtract(a, a, &ORDER);
}

static void scalar_add(Number *out, const Number *a, const Number *b) {
  if (add(out, a, b) || !is_less(out, &ORDER)) subtract(out, out, &ORDER);
}

static void scalar_mul(Number *out, const Number *a, const Number *b) {
  Product rest = multiply(a, b);
  while (!is_equal(&rest.high, &ZERO)) {
    Product folded = multiply(&rest.high, &ORDER_FOLD);
    add(&rest.high, &folded.high, add(&rest.low, &rest.low, &folded.low) ? &ONE : &ZERO);
  }
  *out = rest.low;
  scalar_reduce(out);
}

// A factor of at most 128 bits, with a sign.
typedef struct {
  Number size;
  bool is_negative;
} Half;

// k * share / 2^384, rounded.
static Number rounded_share(const Number *k, const Number *share) {
  Product product = multiply(k, share);
  Number out = {{product.word[6], product.word[7]}};
  add(&out, &out, product.word[5] >> 63 ? &ONE : &ZERO);
  return out;
}

static Half difference(Number a, Number b) {
  Half out;
  subtract(&out.size, &a, &b);
  out.is_negative = out.size.word[3] >> 63;
  if (out.is_negative) subtract(&out.size, &b, &a);
  return out;
}

// k = halves[0] + halves[1] * lambda. wasm/endomorphism.ts explains the constants.
static void split_scalar(Half halves[2], const Number *k) {
  static const Number A1 = {{0xe86c90e49284eb15, 0x3086d221a7d46bcd}};
  static const Number B1 = {{0x6f547fa90abfe4c3, 0xe4437ed6010e8828}};
  static const Number A2 = {{0x57c1108d9d44cfd8, 0x14ca50f7a8e2f3f6, 1}};
  static const Number ROUND_1 = {{0xe893209a45dbb031, 0x3daa8a1471e8ca7f, 0xe86c90e49284eb15, 0x3086d221a7d46bcd}};
  static const Number ROUND_2 = {{0x1571b4ae8ac47f71, 0x221208ac9df506c6, 0x6f547fa90abfe4c4, 0xe4437ed6010e8828}};
  Number c1 = rounded_share(k, &ROUND_1), c2 = rounded_share(k, &ROUND_2);
  Number rest = multiply(&c1, &A1).low;
  subtract(&rest, k, &rest);
  halves[0] = difference(rest, multiply(&c2, &A2).low);
  halves[1] = difference(multiply(&c1, &B1).low, multiply(&c2, &A1).low);
}
