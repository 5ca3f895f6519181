// Recovers public keys like recover.h, eight at once. Only signatures with a nonce on the curve get a lane.
// A lane that ends with z = 0 has met equal or opposite points. The complete formulas of recover.h repeat it.
#pragma once
#include "recover.h"
#include "wide-digits.h"
#include "wide-roots.h"
#include "wide-tables.h"

// Signatures that share their inversions.
#define WIDE_MAX 128
// A vector costs the same however many lanes are used. One signature is cheaper without it.
#define LANES_MIN 2

static_assert(TOP_PLACE % NONCE_BITS == 0 && GENERATOR_BITS % NONCE_BITS == 0, "digits share their places");
static_assert(TOP_PLACE % GENERATOR_BITS < GENERATOR_BITS - 1, "the top digit of G is never negative");

typedef struct {
  Sums sums;
  // The other lanes have had only digits of 0, and their z is 0.
  Mask started;
} Totals;

WIDE void add_terms(Totals *totals, const Points *terms, Digits digits) {
  Mask used = ~equal_lanes(digits.size, 0), first = used & ~totals->started;
  Sums next;
  if (used & totals->started) {
    Elements growth;
    add_points(&next, &growth, &totals->sums, terms, digits.negative);
    replace_sums(&totals->sums, used, &next);
  }
  if (first) {
    next = sums_of(terms, digits.negative);
    replace_sums(&totals->sums, first, &next);
    totals->started |= first;
  }
}

// of_nonce R + of_generator G
WIDE Sums combine(const Tables *tables, const Halves of_nonce[2], const Halves of_generator[2]) {
  Totals totals = {0};
  Points terms;
  for (int place = TOP_PLACE; place >= 0; place -= NONCE_BITS) {
    for (int i = 0; i < NONCE_BITS && totals.started; i++) double_sums(&totals.sums);
    for (int half = 0; half < 2; half++) {
      Digits digits = digits_at(&of_nonce[half], place, NONCE_BITS);
      look_up_nonce(&terms, tables, half, digits.size);
      add_terms(&totals, &terms, digits);
    }
    for (int half = 0; half < 2 && place % GENERATOR_BITS == 0; half++) {
      Digits digits = digits_at(&of_generator[half], place, GENERATOR_BITS);
      look_up_generator(&terms, tables, half, digits.size);
      add_terms(&totals, &terms, digits);
    }
  }
  wide_mul(&totals.sums.z, &totals.sums.z, &tables->z);
  return totals.sums;
}

WIDE Points nonces_of(const Signature *signatures, int count) {
  const Number *x[LANES], *y[LANES];
  for (int lane = 0; lane < LANES; lane++) {
    const Point *nonce = &signatures[item_of(lane, count)].nonce;
    x[lane] = &nonce->x, y[lane] = &nonce->y;
  }
  return (Points){elements_of(x), elements_of(y)};
}

// For up to LANES signatures.
WIDE void signers_in_lanes(Sum *out, const Signature *signatures, const Number *inverses_of_r, int count) {
  Number factors[LANES];
  Halves of_nonce[2], of_generator[2];
  for (int i = 0; i < count; i++) scalar_mul(&factors[i], &signatures[i].s, &inverses_of_r[i]);
  split_factors(of_nonce, factors, count);
  for (int i = 0; i < count; i++) scalar_mul(&factors[i], &signatures[i].digest, &inverses_of_r[i]);
  split_factors(of_generator, factors, count);
  // The multiple of G is subtracted.
  for (int half = 0; half < 2; half++) of_generator[half].negative ^= 0xff;
  Tables tables;
  Points nonces = nonces_of(signatures, count);
  write_tables(&tables, &nonces);
  Sums sums = combine(&tables, of_nonce, of_generator);
  for (int i = 0; i < count; i++) {
    out[i] = (Sum){number_in_lane(&sums.x, i), number_in_lane(&sums.y, i), number_in_lane(&sums.z, i)};
  }
}

static Sum signer_without_lane(const Signature *signature, const Number *inverse_of_r) {
  Sum sums[NONCE_POINTS];
  Point multiples[NONCE_POINTS];
  odd_multiples(sums, sum_of(&signature->nonce), NONCE_POINTS);
  points_of_sums(multiples, sums, NONCE_POINTS);
  return signer_of(signature, inverse_of_r, multiples);
}

// Like `recover`, for up to WIDE_MAX signatures. Returns how many of them the complete formulas have computed.
static int recover_wide(const Batch *batch) {
  Signature signatures[WIDE_MAX];
  Number inverses[WIDE_MAX];
  Sum signers[WIDE_MAX];
  int count = read_signatures(signatures, batch, find_wide_roots), without_lane = 0;
  for (int i = 0; i < count; i++) inverses[i] = signatures[i].r, signers[i] = INFINITE;
  invert_all(inverses, count, &ORDER, scalar_mul);
  for (int i = 0; count - i >= LANES_MIN; i += LANES) {
    signers_in_lanes(signers + i, signatures + i, inverses + i, least(count - i, LANES));
  }
  for (int i = 0; i < count; i++) {
    if (!is_infinite(&signers[i])) continue;
    signers[i] = signer_without_lane(&signatures[i], &inverses[i]);
    without_lane++;
  }
  write_signers(batch, signatures, signers, count);
  return without_lane;
}

// The result of a signature is 1 if it recovers to its key in the batch.
static int verify_wide(const Batch *batch) {
  uint8_t keys[64 * WIDE_MAX];
  int without_lane = recover_wide(&(Batch){batch->count, batch->digests, batch->signatures, keys, batch->valid});
  for (int i = 0; i < batch->count; i++) {
    uint8_t differences = 0;
    for (int at = 64 * i; at < 64 * (i + 1); at++) differences |= keys[at] ^ batch->keys[at];
    if (differences != 0) batch->valid[i] = 0;
  }
  return without_lane;
}
