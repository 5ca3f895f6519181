// Recovers public keys: Q = (s R - e G) / r. The four halves of both factors share their doublings.
#pragma once
#include "signature.h"

#define NONCE_WIDTH 5
#define NONCE_POINTS (1 << (NONCE_WIDTH - 2))
#define GENERATOR_WIDTH 10
#define GENERATOR_POINTS (1 << (GENERATOR_WIDTH - 2))
#define RECOVER_MAX (INVERSES_MAX / NONCE_POINTS)
// The digits of a half, with its last carry.
#define PLACES (128 + GENERATOR_WIDTH + 1)

// Odd multiples of G and of lambda G. Written once, before any thread can read them.
static Point generator_tables[2][GENERATOR_POINTS];

static void prepare_generator(void) {
  Sum multiples[GENERATOR_POINTS];
  odd_multiples(multiples, sum_of(&GENERATOR), GENERATOR_POINTS);
  points_of_sums(generator_tables[0], multiples, GENERATOR_POINTS);
  for (int i = 0; i < GENERATOR_POINTS; i++) generator_tables[1][i] = times_lambda(generator_tables[0][i]);
}

static void write_digits(int16_t out[2][PLACES], const Number *factor, int width, int sign) {
  Half halves[2];
  split_scalar(halves, factor);
  for (int i = 0; i < 2; i++) write_odd_digits(out[i], PLACES, &halves[i].size, width, halves[i].is_negative ? -sign : sign);
}

static Sum signer_of(const Signature *signature, const Number *inverse_of_r, const Point *multiples) {
  Point mapped[NONCE_POINTS];
  for (int i = 0; i < NONCE_POINTS; i++) mapped[i] = times_lambda(multiples[i]);
  const Point *tables[4] = {multiples, mapped, generator_tables[0], generator_tables[1]};
  int16_t digits[4][PLACES] = {{0}};
  Number factor;
  scalar_mul(&factor, &signature->s, inverse_of_r);
  write_digits(digits, &factor, NONCE_WIDTH, 1);
  scalar_mul(&factor, &signature->digest, inverse_of_r);
  write_digits(digits + 2, &factor, GENERATOR_WIDTH, -1);
  Sum sum = INFINITE;
  for (int place = PLACES - 1; place >= 0; place--) {
    if (!is_infinite(&sum)) double_sum(&sum);
    for (int i = 0; i < 4; i++) {
      int digit = digits[i][place];
      if (digit != 0) add_point(&sum, &tables[i][__builtin_abs(digit) / 2], digit < 0);
    }
  }
  return sum;
}

// Writes all keys of the batch, and the result 1 for finite signers. The key of an invalid signature is zeros.
static void write_signers(const Batch *batch, const Signature *signatures, const Sum *signers, int count) {
  Point points[INVERSES_MAX];
  for (int i = 0; i < 64 * batch->count; i++) batch->keys[i] = 0;
  if (count <= 0) return;
  points_of_sums(points, signers, count);
  for (int i = 0; i < count; i++) {
    if (is_infinite(&signers[i])) continue;
    int index = signatures[i].index;
    batch->valid[index] = 1;
    field_normalize(&points[i].x);
    field_normalize(&points[i].y);
    write_number(batch->keys + 64 * index, &points[i].x);
    write_number(batch->keys + 64 * index + 32, &points[i].y);
  }
}

static void find_signers(Sum *out, const Signature *signatures, int count) {
  Number inverses[RECOVER_MAX];
  Sum sums[RECOVER_MAX * NONCE_POINTS];
  Point points[RECOVER_MAX * NONCE_POINTS];
  for (int i = 0; i < count; i++) {
    inverses[i] = signatures[i].r;
    odd_multiples(sums + i * NONCE_POINTS, sum_of(&signatures[i].nonce), NONCE_POINTS);
  }
  invert_all(inverses, count, &ORDER, scalar_mul);
  points_of_sums(points, sums, count * NONCE_POINTS);
  for (int i = 0; i < count; i++) out[i] = signer_of(&signatures[i], &inverses[i], points + i * NONCE_POINTS);
}

// Writes keys and results of up to RECOVER_MAX signatures.
static void recover(const Batch *batch) {
  Signature signatures[RECOVER_MAX];
  Sum signers[RECOVER_MAX];
  int count = read_signatures(signatures, batch, find_roots);
  if (count > 0) find_signers(signers, signatures, count);
  write_signers(batch, signatures, signers, count);
}
