// Sums of multiples of many points, for zero-knowledge proofs. src/point-sums.ts describes the slots.
#pragma once
#include "together.h"
#include "buckets.h"

#define SLOTS_MAX 320
#define POINT_BYTES 33
// One multiple for each byte of a factor, and one for the carry of the signed digits.
#define TABLE_POINTS 33
// A table costs as much as it saves in about this many sums.
#define SUMS_BEFORE_TABLE 8
// Fewer points are not worth the buckets that tables need.
#define TABLES_FROM 16
#define FEW_TERMS 16
#define FEW_WIDTH 4
// The digits of a half, with its last carry.
#define FEW_PLACES (128 + FEW_WIDTH + 1)

// Zeros are the point at infinity.
typedef struct {
  uint64_t is_finite, sums;
  // The point times 1, 256, 256^2, ... Only the first exists before SUMS_BEFORE_TABLE sums.
  Point table[TABLE_POINTS];
} Slot;

// Reads compressed points, where infinity is zeros. Returns whether all are points.
static bool read_points(Slot *slots, const uint8_t *bytes, int count) {
  Signature roots[SLOTS_MAX];
  for (int i = 0; i < count; i++) roots[i].nonce.x = number_of(bytes + POINT_BYTES * i + 1);
  find_roots(roots, count);
  for (int i = 0; i < count; i++) {
    Point *point = &roots[i].nonce;
    uint8_t kind = bytes[POINT_BYTES * i];
    bool is_finite = kind != 0 || !is_equal(&point->x, &ZERO);
    if (is_finite && (kind >> 1 != 1 || !is_less(&point->x, &PRIME) || !is_on_curve(point))) return false;
    field_normalize(&point->y);
    if ((point->y.word[0] ^ kind) & 1) field_sub(&point->y, &ZERO, &point->y);
    slots[i].is_finite = is_finite;
    slots[i].sums = 0;
    slots[i].table[0] = *point;
  }
  return true;
}

// Counts a sum of this slot, and writes its table when that pays. Returns whether it has one.
static bool use_table(Slot *slot) {
  if (++slot->sums != SUMS_BEFORE_TABLE) return slot->sums > SUMS_BEFORE_TABLE;
  Sum multiples[TABLE_POINTS];
  multiples[0] = sum_of(&slot->table[0]);
  for (int i = 1; i < TABLE_POINTS; i++) {
    multiples[i] = multiples[i - 1];
    for (int bit = 0; bit < 8; bit++) double_sum(&multiples[i]);
  }
  points_of_sums(slot->table, multiples, TABLE_POINTS);
  return true;
}

// With tables, all bytes of all factors share one set of buckets, and nothing is doubled.
static void add_by_table(Buckets *buckets, const Point *table, Number factor) {
  // Small negative factors are frequent, and have few digits as such.
  bool is_negative = factor.word[3] == UINT64_MAX;
  if (is_negative) subtract(&factor, &ORDER, &factor);
  Point opposites[TABLE_POINTS];
  for (int i = 0; i < TABLE_POINTS; i++) opposites[i].x = table[i].x, field_sub(&opposites[i].y, &ZERO, &table[i].y);
  for (int i = 0; i < TABLE_POINTS; i++) {
    int digit = i < 32 ? signed_digit(&factor, 8 * i, 8) : bits_of(&factor, 255, 1);
    if (digit != 0) add_to_bucket(buckets, __builtin_abs(digit) - 1, ((digit < 0) != is_negative ? opposites : table) + i);
  }
}

// Straus's method: the terms share their doublings, and each has its odd multiples. Buckets pay only for more terms.
static Sum sum_of_few(const Term *terms, int count) {
  Sum multiples[FEW_TERMS][1 << (FEW_WIDTH - 2)], total = INFINITE;
  int16_t digits[FEW_TERMS][FEW_PLACES] = {{0}};
  for (int i = 0; i < count; i++) {
    const Half *factor = &terms[i].factor;
    odd_multiples(multiples[i], sum_of(&terms[i].point), 1 << (FEW_WIDTH - 2));
    write_odd_digits(digits[i], FEW_PLACES, &factor->size, FEW_WIDTH, factor->is_negative ? -1 : 1);
  }
  for (int place = FEW_PLACES - 1; place >= 0; place--) {
    if (!is_infinite(&total)) double_sum(&total);
    for (int i = 0; i < count; i++) {
      if (digits[i][place] == 0) continue;
      Sum multiple = multiples[i][__builtin_abs(digits[i][place]) / 2];
      if (digits[i][place] < 0) field_sub(&multiple.y, &ZERO, &multiple.y);
      add_sum(&total, &multiple);
    }
  }
  return total;
}

static void write_point(uint8_t *out, const Sum *sum) {
  Point point = {ZERO, ZERO};
  if (!is_infinite(sum)) points_of_sums(&point, sum, 1);
  field_normalize(&point.x);
  field_normalize(&point.y);
  out[0] = is_infinite(sum) ? 0 : 2 + (point.y.word[0] & 1);
  write_number(out + 1, &point.x);
}

// Writes the sum of the points times their factors of 32 bytes. Returns whether all factors are below the order.
static bool sum_points(uint8_t *out, Slot *slots, const uint8_t *factors, int count) {
  Term terms[2 * SLOTS_MAX];
  Buckets buckets;
  int used = 0;
  clear_buckets(&buckets);
  for (int i = 0; i < count; i++) {
    Number factor = number_of(factors + 32 * i);
    if (!is_less(&factor, &ORDER)) return false;
    if (!slots[i].is_finite || is_equal(&factor, &ZERO)) continue;
    if (count >= TABLES_FROM && use_table(&slots[i])) add_by_table(&buckets, slots[i].table, factor);
    else used += split_term(terms + used, &slots[i].table[0], &factor);
  }
  Sum total = used <= FEW_TERMS ? sum_of_few(terms, used) : sum_of_terms(terms, used);
  finish_buckets(&buckets);
  add_buckets(&total, buckets.sums, BUCKETS);
  write_point(out, &total);
  return true;
}
