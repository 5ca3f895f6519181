// Verifies signatures together: for random factors a of 128 bits, the sum of all a ((e G + r Q) / s - R) is infinite.
// With an invalid signature, at most one of the 2^128 values of its factor gives that result.
#pragma once
#include "signature.h"

#define TOGETHER_MAX INVERSES_MAX
#define FACTOR_BYTES 16
#define WINDOW_MAX 6

typedef struct {
  Point point;
  Half factor;
} Term;

// A digit in [-2^(width - 1), 2^(width - 1)]. The top bit of a window is negative, and the next window makes up for it.
INLINE int signed_digit(const Number *a, int place, int width) {
  int bits = bits_of(a, place, width);
  return bits - (bits >> (width - 1) << width) + (place > 0 ? bits_of(a, place - 1, 1) : 0);
}

// Writes a multiple as two terms with factors of half the length. Returns their number.
static int split_term(Term *out, const Point *point, const Number *factor) {
  Half halves[2];
  split_scalar(halves, factor);
  out[0] = (Term){*point, halves[0]};
  out[1] = (Term){times_lambda(*point), halves[1]};
  return 2;
}

// Adds the first bucket once, the second twice, and so on.
static void add_buckets(Sum *total, const Sum *buckets, int count) {
  Sum running = INFINITE;
  for (int i = count - 1; i >= 0; i--) {
    add_sum(&running, &buckets[i]);
    add_sum(total, &running);
  }
}

// Pippenger's method: in each window, a point goes to the bucket of its digit.
static Sum sum_of_terms(const Term *terms, int count) {
  int width = count < 10 ? 2 : count < 80 ? 4 : count < 200 ? 5 : WINDOW_MAX;
  int size = 1 << (width - 1);
  Sum total = INFINITE, buckets[1 << (WINDOW_MAX - 1)];
  for (int place = 128 / width * width; place >= 0; place -= width) {
    for (int i = 0; i < width && !is_infinite(&total); i++) double_sum(&total);
    for (int i = 0; i < size; i++) buckets[i] = INFINITE;
    for (const Term *term = terms; term < terms + count; term++) {
      int digit = signed_digit(&term->factor.size, place, width);
      if (digit == 0) continue;
      add_point(&buckets[__builtin_abs(digit) - 1], &term->point, (digit < 0) != term->factor.is_negative);
    }
    add_buckets(&total, buckets, size);
  }
  return total;
}

// The generator and each different key, with the sum of its factors.
typedef struct {
  int count;
  Point points[TOGETHER_MAX + 1];
  Number factors[TOGETHER_MAX + 1];
} Signers;

// Returns nullptr if the key is not a point of the curve.
static Number *factor_of(Signers *signers, const Point *key) {
  for (int i = 0; i < signers->count; i++) {
    const Point *known = &signers->points[i];
    if (is_equal(&known->x, &key->x) && is_equal(&known->y, &key->y)) return &signers->factors[i];
  }
  if (!is_less(&key->x, &PRIME) || !is_less(&key->y, &PRIME) || !is_on_curve(key)) return nullptr;
  signers->points[signers->count] = *key;
  signers->factors[signers->count] = ZERO;
  return &signers->factors[signers->count++];
}

static void add_product(Number *sum, const Number *a, const Number *b) {
  Number product;
  scalar_mul(&product, a, b);
  scalar_add(sum, sum, &product);
}

// The result of a signature is 0 if its numbers or points are malformed. Returns whether all others are valid.
static bool verify_together(const Batch *batch, const uint8_t *random) {
  Signature signatures[TOGETHER_MAX];
  Number inverses[TOGETHER_MAX];
  Term terms[TOGETHER_MAX + 2 * (TOGETHER_MAX + 1)];
  Signers signers;
  signers.count = 0;
  Number *of_generator = factor_of(&signers, &GENERATOR);
  int count = read_signatures(signatures, batch, find_roots), used = 0;
  for (int i = 0; i < count; i++) inverses[i] = signatures[i].s;
  invert_all(inverses, count, &ORDER, scalar_mul);
  for (int i = 0; i < count; i++) {
    const Signature *signature = &signatures[i];
    const uint8_t *key = batch->keys + 64 * signature->index;
    Number *of_key = factor_of(&signers, &(Point){number_of(key), number_of(key + 32)});
    if (of_key == nullptr) continue;
    batch->valid[signature->index] = 1;
    Number factor = ZERO;
    __builtin_memcpy(&factor, random + FACTOR_BYTES * i, FACTOR_BYTES);
    terms[used++] = (Term){signature->nonce, {factor, true}};
    scalar_mul(&factor, &factor, &inverses[i]);
    add_product(of_generator, &factor, &signature->digest);
    add_product(of_key, &factor, &signature->r);
  }
  for (int i = 0; i < signers.count; i++) used += split_term(terms + used, &signers.points[i], &signers.factors[i]);
  Sum total = sum_of_terms(terms, used);
  return is_infinite(&total);
}
