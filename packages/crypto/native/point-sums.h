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
typedef struct {
  int count;
  const Point *tables[SLOTS_MAX];
  // One for each point of each table, from -BUCKETS to BUCKETS.
  int16_t digits[SLOTS_MAX * TABLE_POINTS];
} TableDigits;

INLINE const Point *point_at(const TableDigits *all, int place) {
  return all->tables[place / TABLE_POINTS] + place % TABLE_POINTS;
}

static void append_digits(TableDigits *all, const Point *table, Number factor) {
  int16_t *digits = all->digits + TABLE_POINTS * all->count;
  all->tables[all->count++] = table;
  // Small negative factors are frequent, and have few digits as such.
  int sign = factor.word[3] == UINT64_MAX ? -1 : 1;
  if (sign < 0) subtract(&factor, &ORDER, &factor);
  UNROLLED for (int i = 0; i < 32; i++) digits[i] = sign * signed_digit(&factor, 8 * i, 8);
  digits[32] = sign * bits_of(&factor, 255, 1);
}

typedef void AddTables(Sum *total, const TableDigits *all);

static void add_tables(Sum *total, const TableDigits *all) {
  Buckets buckets;
  clear_buckets(&buckets);
  for (int i = 0; i < all->count; i++) {
    const Point *table = all->tables[i];
    Point opposites[TABLE_POINTS];
    for (int j = 0; j < TABLE_POINTS; j++) opposites[j].x = table[j].x, field_sub(&opposites[j].y, &ZERO, &table[j].y);
    for (int j = 0; j < TABLE_POINTS; j++) {
      int digit = all->digits[TABLE_POINTS * i + j];
      if (digit != 0) add_to_bucket(&buckets, __builtin_abs(digit) - 1, (digit < 0 ? opposites : table) + j);
    }
  }
  finish_buckets(&buckets);
  add_buckets(total, buckets.sums, BUCKETS);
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
static bool sum_points(uint8_t *out, Slot *slots, const uint8_t *factors, int count, AddTables add) {
  Term terms[2 * SLOTS_MAX];
  TableDigits with_tables;
  int used = with_tables.count = 0;
  for (int i = 0; i < count; i++) {
    Number factor = number_of(factors + 32 * i);
    if (!is_less(&factor, &ORDER)) return false;
    if (!slots[i].is_finite || is_equal(&factor, &ZERO)) continue;
    if (count >= TABLES_FROM && use_table(&slots[i])) append_digits(&with_tables, slots[i].table, factor);
    else used += split_term(terms + used, &slots[i].table[0], &factor);
  }
  Sum total = used <= FEW_TERMS ? sum_of_few(terms, used) : sum_of_terms(terms, used);
  if (with_tables.count > 0) add(&total, &with_tables);
  write_point(out, &total);
  return true;
}
