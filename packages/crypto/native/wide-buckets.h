// Fills the buckets of point-sums.h eight at a time: each lane adds the points of one bucket.
#pragma once
#include "point-sums.h"
#include "wide-point.h"

#define NO_ENTRY UINT16_MAX

// The entries of each bucket as a linked list. An entry is the place of a digit.
typedef struct {
  uint16_t first[BUCKETS], next[SLOTS_MAX * TABLE_POINTS];
} Lists;

// Takes the first entry of each list that has one, and returns the mask of those lanes. The other points have no meaning.
WIDE_INLINE Mask take_points(Points *out, Mask *negative, uint16_t entries[LANES], const Lists *lists,
                             const TableDigits *all) {
  const Number *x[LANES], *y[LANES];
  Mask taken = *negative = 0;
  UNROLLED for (int lane = 0; lane < LANES; lane++) {
    const Point *point = &GENERATOR;
    int entry = entries[lane];
    if (entry != NO_ENTRY) {
      point = point_at(all, entry);
      taken |= 1 << lane;
      *negative |= (all->digits[entry] < 0) << lane;
      entries[lane] = lists->next[entry];
    }
    x[lane] = &point->x, y[lane] = &point->y;
  }
  out->x = elements_of(x), out->y = elements_of(y);
  return taken;
}

WIDE void fill_lanes(Sum *buckets, const uint16_t *first, const Lists *lists, const TableDigits *all) {
  uint16_t entries[LANES];
  for (int lane = 0; lane < LANES; lane++) entries[lane] = first[lane];
  Points points;
  Mask negative, taken;
  take_points(&points, &negative, entries, lists, all);
  Sums sums = sums_of(&points, negative), next;
  Elements growth;
  while ((taken = take_points(&points, &negative, entries, lists, all)) != 0) {
    add_points(&next, &growth, &sums, &points, negative);
    replace_sums(&sums, taken, &next);
  }
  for (int lane = 0; lane < LANES; lane++) {
    Sum *sum = &buckets[lane];
    *sum = (Sum){number_in_lane(&sums.x, lane), number_in_lane(&sums.y, lane), number_in_lane(&sums.z, lane)};
    if (first[lane] != NO_ENTRY && !is_infinite(sum)) continue;
    // The bucket is empty, or its lane has met equal or opposite points.
    *sum = INFINITE;
    for (int entry = first[lane]; entry != NO_ENTRY; entry = lists->next[entry])
      add_point(sum, point_at(all, entry), all->digits[entry] < 0);
  }
}

WIDE void add_tables_wide(Sum *total, const TableDigits *all) {
  Lists lists;
  Sum buckets[BUCKETS];
  for (int i = 0; i < BUCKETS; i++) lists.first[i] = NO_ENTRY;
  for (int entry = 0; entry < all->count * TABLE_POINTS; entry++) {
    if (all->digits[entry] == 0) continue;
    uint16_t *first = &lists.first[__builtin_abs(all->digits[entry]) - 1];
    lists.next[entry] = *first;
    *first = entry;
  }
  for (int i = 0; i < BUCKETS; i += LANES) fill_lanes(buckets + i, lists.first + i, &lists, all);
  add_buckets(total, buckets, BUCKETS);
}
