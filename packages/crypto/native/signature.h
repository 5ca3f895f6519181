// Reads ECDSA signatures and finds the points of their nonces (SEC 1 §4.1.6).
#pragma once
#include "curve.h"
#include "scalar.h"

// Packed digests (32 bytes each), signatures r, s, v (65), public keys (64) and results (1).
typedef struct {
  int count;
  const uint8_t *digests, *signatures;
  uint8_t *keys, *valid;
} Batch;

typedef struct {
  Number r, s, digest;
  Point nonce;
  // Its position in the batch.
  int index;
} Signature;

// The way to the power (p + 1) / 16. Each step squares the last power several times and multiplies by an earlier one.
static const struct { int squares, factor; } ROOT_STEPS[] = {
    {1, 0}, {1, 0}, {3, 2}, {3, 2}, {2, 1}, {11, 5}, {22, 6}, {44, 7}, {88, 8}, {44, 7}, {3, 2}, {23, 6}, {6, 1}};
enum { ROOT_STEP_COUNT = sizeof ROOT_STEPS / sizeof *ROOT_STEPS };

// Roots that are computed side by side, because each alone is a chain of dependent squares.
#define ROOTS_AT_ONCE 4

static void find_some_roots(Signature *signatures, int count) {
  Number powers[ROOT_STEP_COUNT + 1][ROOTS_AT_ONCE];
  for (int i = 0; i < count; i++) right_side(&powers[0][i], &signatures[i].nonce.x);
  for (int step = 0; step < ROOT_STEP_COUNT; step++) {
    Number *next = powers[step + 1];
    for (int i = 0; i < count; i++) next[i] = powers[step][i];
    for (int left = ROOT_STEPS[step].squares; left > 0; left--) {
      for (int i = 0; i < count; i++) field_square(&next[i], &next[i]);
    }
    for (int i = 0; i < count; i++) field_mul(&next[i], &next[i], &powers[ROOT_STEPS[step].factor][i]);
  }
  for (int i = 0; i < count; i++) {
    Number *y = &signatures[i].nonce.y;
    field_square(y, &powers[ROOT_STEP_COUNT][i]);
    field_square(y, y);
  }
}

// Sets y = (x^3 + 7)^((p + 1) / 4) in each nonce.
typedef void FindRoots(Signature *signatures, int count);

static void find_roots(Signature *signatures, int count) {
  for (int i = 0; i < count; i += ROOTS_AT_ONCE) find_some_roots(signatures + i, least(count - i, ROOTS_AT_ONCE));
}

static bool is_scalar(const Number *a) { return !is_equal(a, &ZERO) && is_less(a, &ORDER); }

// Returns whether all numbers are in range.
static bool read_numbers(Signature *out, const Batch *batch, int index) {
  const uint8_t *bytes = batch->signatures + 65 * index;
  out->index = index;
  out->nonce.x = out->r = number_of(bytes);
  out->s = number_of(bytes + 32);
  out->digest = number_of(batch->digests + 32 * index);
  scalar_reduce(&out->digest);
  if (bytes[64] > 3 || !is_scalar(&out->r) || !is_scalar(&out->s)) return false;
  return bytes[64] < 2 || (!add(&out->nonce.x, &out->r, &ORDER) && is_less(&out->nonce.x, &PRIME));
}

// Sets all results to 0. Writes the signatures that have a nonce on the curve, and returns their number.
static int read_signatures(Signature *out, const Batch *batch, FindRoots *find) {
  int in_range = 0, count = 0;
  for (int i = 0; i < batch->count; i++) {
    batch->valid[i] = 0;
    if (read_numbers(&out[in_range], batch, i)) in_range++;
  }
  find(out, in_range);
  for (int i = 0; i < in_range; i++) {
    Point *nonce = &out[i].nonce;
    uint8_t v = batch->signatures[65 * out[i].index + 64];
    field_normalize(&nonce->y);
    if ((nonce->y.word[0] ^ v) & 1) field_sub(&nonce->y, &ZERO, &nonce->y);
    if (is_on_curve(nonce)) out[count++] = out[i];
  }
  return count;
}
