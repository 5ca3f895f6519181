// Inverses modulo a prime: p or n.
#pragma once
#include "number.h"

// Maximum number of values that share an inversion.
#define INVERSES_MAX 256

// a = (a + times * prime) / 2^bits, for 0 < bits < 64.
INLINE void shift_sum(Number *a, uint64_t times, const Number *prime, int bits) {
  Wide sum = (Wide)times * prime->word[0] + a->word[0];
  for (int i = 0; i < 4; i++) {
    uint64_t low = sum;
    sum >>= 64;
    if (i < 3) sum += (Wide)times * prime->word[i + 1] + a->word[i + 1];
    a->word[i] = low >> bits | (uint64_t)sum << (64 - bits);
  }
}

// The binary Euclidean algorithm. It keeps x a = u and y a = v, with an odd v. The result for zero is zero.
static Number inverse_of(Number u, const Number *prime) {
  // Each of Newton's steps doubles the correct bits of 1 / prime modulo 2^64.
  uint64_t reciprocal = prime->word[0];
  for (int i = 0; i < 5; i++) reciprocal *= 2 - reciprocal * prime->word[0];
  Number v = *prime, x = ONE, y = ZERO;
  while (!is_equal(&u, &ZERO)) {
    while (u.word[0] % 2 == 0) {
      int bits = __builtin_ctzll(u.word[0] | 1ull << 63);
      shift_sum(&u, 0, prime, bits);
      shift_sum(&x, -x.word[0] * reciprocal & ((1ull << bits) - 1), prime, bits);
    }
    if (is_less(&u, &v)) {
      Number old_u = u, old_x = x;
      u = v, x = y, v = old_u, y = old_x;
    }
    subtract(&u, &u, &v);
    if (subtract(&x, &x, &y)) add(&x, &x, prime);
  }
  return y;
}

typedef void Multiply(Number *out, const Number *a, const Number *b);

// Replaces values by their inverses with one inversion (Montgomery's trick). No value may be zero.
static void invert_all(Number *values, int count, const Number *prime, Multiply *mul) {
  Number prefixes[INVERSES_MAX + 1];
  prefixes[0] = ONE;
  for (int i = 0; i < count; i++) mul(&prefixes[i + 1], &prefixes[i], &values[i]);
  Number inverse = inverse_of(prefixes[count], prime);
  for (int i = count - 1; i >= 0; i--) {
    Number value = values[i];
    mul(&values[i], &inverse, &prefixes[i]);
    mul(&inverse, &inverse, &value);
  }
}
