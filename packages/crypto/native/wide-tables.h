// The multiples of G and of eight nonces that wide recovery adds.
//
// The multiples of a nonce share one z, which is then left out. That makes them affine points of a curve
// y^2 = x^3 + 7 z^6 without an inversion. The formulas for points do not contain the 7, so they work on that curve.
// Multiples of G are scaled to it when they are used, and the last sum gets the z back.
#pragma once
#include "wide-point.h"

// Bits per signed digit. Wider digits of the nonce save as much in additions as their table costs.
#define NONCE_BITS 4
#define NONCE_MULTIPLES (1 << (NONCE_BITS - 1))
#define GENERATOR_BITS 12
#define GENERATOR_MULTIPLES (1 << (GENERATOR_BITS - 1))

// G, 2 G, 3 G, ...: 128 KB per process. Written once, before any thread can read them.
static Point generator_multiples[GENERATOR_MULTIPLES];

static void prepare_generator_multiples(void) {
  Sum sum = INFINITE, sums[INVERSES_MAX];
  for (int from = 0; from < GENERATOR_MULTIPLES; from += INVERSES_MAX) {
    for (int i = 0; i < INVERSES_MAX; i++) {
      add_point(&sum, &GENERATOR, false);
      sums[i] = sum;
    }
    points_of_sums(generator_multiples + from, sums, INVERSES_MAX);
  }
}

// Index 0 is for the first half of a factor. Index 1 is for the second, whose points are multiplied by lambda.
typedef struct {
  Elements nonce_x[2][NONCE_MULTIPLES], nonce_y[NONCE_MULTIPLES], z;
  Points generator_scale[2];
} Tables;

// R, 2 R, 3 R, ... The order of R is a large prime, so no addition meets equal or opposite points.
WIDE void write_nonce_multiples(Tables *out, const Points *nonce) {
  Sums sums[NONCE_MULTIPLES];
  Elements growth[NONCE_MULTIPLES];
  sums[0] = sums[1] = sums_of(nonce, 0);
  double_sums(&sums[1]);
  growth[1] = sums[1].z;
  for (int i = 2; i < NONCE_MULTIPLES; i++) add_points(&sums[i], &growth[i], &sums[i - 1], nonce, 0);
  out->z = sums[NONCE_MULTIPLES - 1].z;
  Elements missing = in_all_lanes(&ONE);
  for (int i = NONCE_MULTIPLES - 1; i >= 0; i--) {
    Points powers = powers_of(&missing);
    wide_mul(&out->nonce_x[0][i], &sums[i].x, &powers.x);
    wide_mul(&out->nonce_y[i], &sums[i].y, &powers.y);
    if (i > 0) wide_mul(&missing, &missing, &growth[i]);
  }
}

WIDE void write_tables(Tables *out, const Points *nonce) {
  write_nonce_multiples(out, nonce);
  Elements beta = in_all_lanes(&BETA);
  for (int i = 0; i < NONCE_MULTIPLES; i++) wide_mul(&out->nonce_x[1][i], &out->nonce_x[0][i], &beta);
  out->generator_scale[0] = out->generator_scale[1] = powers_of(&out->z);
  wide_mul(&out->generator_scale[1].x, &out->generator_scale[1].x, &beta);
}

// In both look-ups, the point for a size of 0 has no meaning.
WIDE void look_up_nonce(Points *out, const Tables *tables, int half, Lanes size) {
  Elements x = tables->nonce_x[half][0], y = tables->nonce_y[0];
  for (int i = 1; i < NONCE_MULTIPLES; i++) {
    Mask mask = equal_lanes(size, i + 1);
    replace(&x, mask, &tables->nonce_x[half][i]);
    replace(&y, mask, &tables->nonce_y[i]);
  }
  out->x = x, out->y = y;
}

WIDE void look_up_generator(Points *out, const Tables *tables, int half, Lanes size) {
  const Number *x[LANES], *y[LANES];
  Lanes index = (size - 1) % GENERATOR_MULTIPLES;
  UNROLLED for (int lane = 0; lane < LANES; lane++) {
    x[lane] = &generator_multiples[index[lane]].x;
    y[lane] = &generator_multiples[index[lane]].y;
  }
  out->x = elements_of(x), out->y = elements_of(y);
  scale_points(out, &tables->generator_scale[half]);
}
