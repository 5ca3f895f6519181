// The square roots of signature.h, eight at once.
#pragma once
#include "signature.h"
#include "wide-number.h"

// Vectors that are computed side by side, because each alone is a chain of dependent squares.
#define ROOT_VECTORS 2

WIDE Elements right_sides(const Signature *signatures, int count) {
  const Number *numbers[LANES];
  for (int lane = 0; lane < LANES; lane++) numbers[lane] = &signatures[item_of(lane, count)].nonce.x;
  Elements x = elements_of(numbers), cube = x;
  wide_mul(&cube, &cube, &x);
  wide_mul(&cube, &cube, &x);
  return carried(plus(loose(cube), loose(in_all_lanes(&(Number){{7}}))));
}

WIDE __attribute__((noinline)) void square_repeatedly(Elements *out, const Elements *a, int vectors, int squares) {
  for (; squares > 0; squares--, a = out) {
    for (int i = 0; i < vectors; i++) out[i] = carried(square(a[i]));
  }
}

WIDE void find_some_wide_roots(Signature *signatures, int count) {
  int vectors = (count + LANES - 1) / LANES;
  Elements powers[ROOT_STEP_COUNT + 1][ROOT_VECTORS], roots[ROOT_VECTORS];
  for (int i = 0; i < vectors; i++) powers[0][i] = right_sides(signatures + LANES * i, count - LANES * i);
  for (int step = 0; step < ROOT_STEP_COUNT; step++) {
    Elements *next = powers[step + 1];
    square_repeatedly(next, powers[step], vectors, ROOT_STEPS[step].squares);
    for (int i = 0; i < vectors; i++) wide_mul(&next[i], &next[i], &powers[ROOT_STEPS[step].factor][i]);
  }
  square_repeatedly(roots, powers[ROOT_STEP_COUNT], vectors, 2);
  for (int i = 0; i < count; i++) signatures[i].nonce.y = number_in_lane(&roots[i / LANES], i % LANES);
}

WIDE void find_wide_roots(Signature *signatures, int count) {
  enum { AT_ONCE = ROOT_VECTORS * LANES };
  for (int i = 0; i < count; i += AT_ONCE) find_some_wide_roots(signatures + i, least(count - i, AT_ONCE));
}
