// Verifies SM2 signatures (GB/T 32918.2-2016 §7.1): the x of s G + (r + s) P must be r - e modulo n.
//
// G and frequent keys have a comb: odd multiples of 2^(16 i) P for each of 16 teeth. A sum then needs 16 doublings
// instead of 256. Signatures are checked one after the other, so a comb is never replaced while it is in use.
#include "sm2.h"

#include <string.h>

#include "sm2-curve.h"

enum { PLACES = 256, TEETH = 16, STEPS = PLACES / TEETH, KEY_BYTES = 64 };
enum { KEY_WIDTH = 5, KEY_POINTS = 1 << (KEY_WIDTH - 2) };
enum { GENERATOR_WIDTH = 10, GENERATOR_POINTS = 1 << (GENERATOR_WIDTH - 2) };
// 1,024 keys have room, and the least recently used of a set is replaced.
enum { SETS = 128, WAYS = 8, CANDIDATES = 4096 };
// A comb costs less than two signatures without one. A key earns it with this many, and again after it has lost it.
enum { SIGNATURES_FOR_COMB = 3 };

typedef struct {
  uint8_t key[KEY_BYTES];
  // Zero in an empty place.
  uint64_t used_at;
} Known;

typedef struct {
  uint32_t tag, signatures;
} Candidate;

struct Sm2Tables {
  uint64_t now;
  Known known[SETS * WAYS];
  Candidate candidates[CANDIDATES];
  Point generator[TEETH * GENERATOR_POINTS];
  Point combs[SETS * WAYS][TEETH * KEY_POINTS];
};

const size_t SM2_TABLES_BYTES = sizeof(Sm2Tables);

// Each tooth has `count` points. Teeth share an inversion as far as they can.
static void write_comb(Point *out, const Point *p, int count) {
  Sum tooth = sum_of(p), sums[INVERSES_MAX];
  for (int i = 0, waiting = 0; i < TEETH; i++) {
    for (int step = 0; i > 0 && step < STEPS; step++) double_sum(&tooth);
    odd_multiples(sums + waiting, tooth, count);
    waiting += count;
    if (waiting + count <= INVERSES_MAX && i < TEETH - 1) continue;
    points_of_sums(out, sums, waiting);
    out += waiting;
    waiting = 0;
  }
}

static uint32_t hash_of(const uint8_t *key) {
  uint32_t word;
  memcpy(&word, key + 28, sizeof word);
  return word;
}

static const Point *find_comb(Sm2Tables *tables, const uint8_t *key) {
  for (int first = hash_of(key) % SETS * WAYS, i = first; i < first + WAYS; i++) {
    if (tables->known[i].used_at == 0 || memcmp(tables->known[i].key, key, KEY_BYTES) != 0) continue;
    tables->known[i].used_at = ++tables->now;
    return tables->combs[i];
  }
  return nullptr;
}

// Counts a valid signature of a key that has no comb.
static void note_signer(Sm2Tables *tables, const uint8_t *key, const Point *point) {
  uint32_t hash = hash_of(key);
  Candidate *candidate = &tables->candidates[hash % CANDIDATES];
  if (candidate->tag != hash) *candidate = (Candidate){hash, 0};
  if (++candidate->signatures < SIGNATURES_FOR_COMB) return;
  candidate->signatures = 0;
  int first = hash % SETS * WAYS, oldest = first;
  for (int i = first; i < first + WAYS; i++) {
    if (tables->known[i].used_at < tables->known[oldest].used_at) oldest = i;
  }
  memcpy(tables->known[oldest].key, key, KEY_BYTES);
  tables->known[oldest].used_at = ++tables->now;
  write_comb(tables->combs[oldest], point, KEY_POINTS);
}

// A factor from 2^255 on is replaced by its opposite, which leaves a place for the carry.
INLINE void write_digits(int16_t out[PLACES], Number factor, int width) {
  bool is_large = factor.word[3] >> 63;
  if (is_large) subtract(&factor, &ORDER, &factor);
  write_odd_digits(out, PLACES, &factor, width, is_large ? -1 : 1);
}

static void add_teeth(Sum *sum, const Point *comb, int count, const int16_t *digits) {
  for (int i = 0; i < TEETH; i++) {
    int digit = digits[STEPS * i];
    if (digit != 0) add_point(sum, &comb[count * i + __builtin_abs(digit) / 2], digit < 0);
  }
}

// s G + t P. Without a comb it uses `key`.
static Sum nonce_of(const Sm2Tables *tables, Number s, Number t, const Point *comb, const Point *key) {
  int16_t of_generator[PLACES] = {0}, of_key[PLACES] = {0};
  write_digits(of_generator, s, GENERATOR_WIDTH);
  write_digits(of_key, t, KEY_WIDTH);
  Sum sum = INFINITE, multiples[KEY_POINTS];
  if (comb == nullptr) odd_multiples(multiples, sum_of(key), KEY_POINTS);
  for (int place = (comb == nullptr ? PLACES : STEPS) - 1; place >= 0; place--) {
    if (!is_infinite(&sum)) double_sum(&sum);
    if (place < STEPS) add_teeth(&sum, tables->generator, GENERATOR_POINTS, of_generator + place);
    if (comb != nullptr) {
      add_teeth(&sum, comb, KEY_POINTS, of_key + place);
    } else if (of_key[place] != 0) {
      Sum term = multiples[__builtin_abs(of_key[place]) / 2];
      if (of_key[place] < 0) field_sub(&term.y, &ZERO, &term.y);
      add_sum(&sum, &term);
    }
  }
  return sum;
}

// Returns whether X || Y is a point of the curve.
static bool read_key(Point *out, const uint8_t *key) {
  Number x = number_of(key), y = number_of(key + 32);
  *out = (Point){element_of(x), element_of(y)};
  return is_less(&x, &PRIME) && is_less(&y, &PRIME) && is_on_curve(out);
}

static bool has_x(const Sum *sum, Number x) {
  Number zz;
  field_square(&zz, &sum->z);
  x = element_of(x);
  field_mul(&x, &x, &zz);
  field_sub(&x, &x, &sum->x);
  return field_is_zero(&x);
}

static bool is_scalar(const Number *a) { return !is_equal(a, &ZERO) && is_less(a, &ORDER); }

static bool is_valid(Sm2Tables *tables, const uint8_t *digest, const uint8_t *signature) {
  Number r = number_of(signature), s = number_of(signature + 32), e = number_of(digest), t, x;
  if (!is_scalar(&r) || !is_scalar(&s)) return false;
  if (add(&t, &r, &s) || !is_less(&t, &ORDER)) subtract(&t, &t, &ORDER);
  if (!is_scalar(&t)) return false;
  const uint8_t *key = signature + 64;
  const Point *comb = find_comb(tables, key);
  Point point;
  if (comb == nullptr && !read_key(&point, key)) return false;
  Sum nonce = nonce_of(tables, s, t, comb, &point);
  if (is_infinite(&nonce)) return false;
  if (!is_less(&e, &ORDER)) subtract(&e, &e, &ORDER);
  if (subtract(&x, &r, &e)) add(&x, &x, &ORDER);
  // n is below p, so two coordinates can have this remainder.
  if (!has_x(&nonce, x) && (add(&x, &x, &ORDER) || !is_less(&x, &PRIME) || !has_x(&nonce, x))) return false;
  if (comb == nullptr) note_signer(tables, key, &point);
  return true;
}

void sm2_verify(Sm2Tables *tables, size_t count, const uint8_t *digests, const uint8_t *signatures, uint8_t *valid) {
  if (tables->now == 0) {
    write_comb(tables->generator, &GENERATOR, GENERATOR_POINTS);
    tables->now = 1;
  }
  for (size_t i = 0; i < count; i++) valid[i] = is_valid(tables, digests + 32 * i, signatures + 128 * i);
}
