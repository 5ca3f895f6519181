// Buckets that add their points in affine coordinates. Many additions share one inversion, so each costs 6 products instead of 11.
#pragma once
#include "point.h"

#define BUCKETS 128
#define PAIRS_MAX 512
// Fewer additions are not worth an inversion.
#define PAIRS_MIN 48

// Two points of a bucket with different x.
typedef struct {
  Point first, second;
  int bucket;
} Pair;

// The content of a bucket is its sum, its single point, and its pairs.
typedef struct {
  Sum sums[BUCKETS];
  Point singles[BUCKETS];
  bool has_single[BUCKETS];
  Pair pairs[PAIRS_MAX];
  int pair_count;
} Buckets;

static void clear_buckets(Buckets *buckets) {
  for (int i = 0; i < BUCKETS; i++) buckets->sums[i] = INFINITE, buckets->has_single[i] = false;
  buckets->pair_count = 0;
}

// There must be room for a pair.
INLINE void place_point(Buckets *buckets, int bucket, const Point *point) {
  Point *single = &buckets->singles[bucket];
  if (!buckets->has_single[bucket]) {
    *single = *point;
    buckets->has_single[bucket] = true;
    return;
  }
  Number run;
  field_sub(&run, &point->x, &single->x);
  // Equal and opposite points have no slope between them.
  if (field_is_zero(&run)) return add_point(&buckets->sums[bucket], point, false);
  Pair *pair = &buckets->pairs[buckets->pair_count++];
  pair->first = *single, pair->second = *point, pair->bucket = bucket;
  buckets->has_single[bucket] = false;
}

// Replaces each pair by its sum. The sums form at most (count + BUCKETS) / 2 new pairs, which overwrite pairs that have been read.
// Each loop has products that do not wait for each other, so that the processor overlaps them.
static void add_pairs(Buckets *buckets) {
  int count = buckets->pair_count;
  Pair *pairs = buckets->pairs;
  Number slopes[PAIRS_MAX], product = ONE;
  for (int i = count - 1; i >= 0; i--) {
    Number run, rise;
    field_sub(&run, &pairs[i].second.x, &pairs[i].first.x);
    field_sub(&rise, &pairs[i].second.y, &pairs[i].first.y);
    field_mul(&slopes[i], &rise, &product);
    field_mul(&product, &product, &run);
  }
  Number inverse = inverse_of(product, &PRIME);
  for (int i = 0; i < count; i++) {
    Number run;
    field_sub(&run, &pairs[i].second.x, &pairs[i].first.x);
    field_mul(&slopes[i], &slopes[i], &inverse);
    field_mul(&inverse, &inverse, &run);
  }
  // The sum replaces the second point.
  for (int i = 0; i < count; i++) {
    Number square, both;
    field_add(&both, &pairs[i].first.x, &pairs[i].second.x);
    field_square(&square, &slopes[i]);
    field_sub(&pairs[i].second.x, &square, &both);
  }
  for (int i = 0; i < count; i++) {
    Number y;
    field_sub(&y, &pairs[i].first.x, &pairs[i].second.x);
    field_mul(&y, &y, &slopes[i]);
    field_sub(&pairs[i].second.y, &y, &pairs[i].first.y);
  }
  buckets->pair_count = 0;
  for (int i = 0; i < count; i++) place_point(buckets, pairs[i].bucket, &pairs[i].second);
}

static void add_to_bucket(Buckets *buckets, int bucket, const Point *point) {
  if (buckets->pair_count == PAIRS_MAX) add_pairs(buckets);
  place_point(buckets, bucket, point);
}

// Afterwards the sums are the whole content.
static void finish_buckets(Buckets *buckets) {
  while (buckets->pair_count >= PAIRS_MIN) add_pairs(buckets);
  for (const Pair *pair = buckets->pairs; pair < buckets->pairs + buckets->pair_count; pair++) {
    add_point(&buckets->sums[pair->bucket], &pair->first, false);
    add_point(&buckets->sums[pair->bucket], &pair->second, false);
  }
  for (int i = 0; i < BUCKETS; i++) {
    if (buckets->has_single[i]) add_point(&buckets->sums[i], &buckets->singles[i], false);
  }
}
