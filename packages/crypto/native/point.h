// Points over the field that was included before. Additions handle equal, opposite and infinite points.
// Formulas place independent products next to each other, so that the processor overlaps them.
#pragma once
#include "inverse.h"

typedef struct {
  Number x, y;
} Point;

// The point (x / z^2, y / z^3). It is infinite if z is zero.
typedef struct {
  Number x, y, z;
} Sum;

static const Sum INFINITE = {{{0}}, {{0}}, {{0}}};

INLINE Sum sum_of(const Point *p) { return (Sum){p->x, p->y, FIELD_ONE}; }

INLINE bool is_infinite(const Sum *p) { return field_is_zero(&p->z); }

// The header of the curve defines both.
static void right_side(Number *out, const Number *x);
static void double_sum(Sum *p);

static bool is_on_curve(const Point *p) {
  Number left, right;
  field_square(&left, &p->y);
  right_side(&right, &p->x);
  field_sub(&left, &left, &right);
  return field_is_zero(&left);
}

// (x z^2, y z^3)
INLINE Point scaled(const Number *x, const Number *y, const Number *z) {
  Point out;
  Number zz;
  field_square(&zz, z);
  field_mul(&out.y, y, z);
  field_mul(&out.x, x, &zz);
  field_mul(&out.y, &out.y, &zz);
  return out;
}

// Adds two finite points that have the same z.
static void add_scaled(Sum *p, const Point *q) {
  Number run, rise, square, cube, v;
  field_sub(&run, &q->x, &p->x);
  field_sub(&rise, &q->y, &p->y);
  if (field_is_zero(&run)) {
    if (field_is_zero(&rise)) double_sum(p);
    else *p = INFINITE;
    return;
  }
  field_square(&square, &run);
  field_mul(&p->z, &p->z, &run);
  field_mul(&cube, &square, &run);
  field_mul(&v, &square, &p->x);
  field_square(&p->x, &rise);
  field_mul(&p->y, &p->y, &cube);
  field_sub(&p->x, &p->x, &cube);
  field_sub(&p->x, &p->x, &v);
  field_sub(&p->x, &p->x, &v);
  field_sub(&v, &v, &p->x);
  field_mul(&v, &v, &rise);
  field_sub(&p->y, &v, &p->y);
}

static void add_point(Sum *p, const Point *q, bool is_negative) {
  Point term = *q;
  if (is_negative) field_sub(&term.y, &ZERO, &q->y);
  if (is_infinite(p)) {
    *p = sum_of(&term);
    return;
  }
  Point other = scaled(&term.x, &term.y, &p->z);
  add_scaled(p, &other);
}

static void add_sum(Sum *p, const Sum *q) {
  if (is_infinite(q)) return;
  if (is_infinite(p)) {
    *p = *q;
    return;
  }
  Point own = scaled(&p->x, &p->y, &q->z), other = scaled(&q->x, &q->y, &p->z);
  field_mul(&p->z, &p->z, &q->z);
  p->x = own.x, p->y = own.y;
  add_scaled(p, &other);
}

// For up to INVERSES_MAX sums. The result for an infinite one has no meaning.
static void points_of_sums(Point *out, const Sum *sums, int count) {
  Number inverses[INVERSES_MAX];
  for (int i = 0; i < count; i++) inverses[i] = is_infinite(&sums[i]) ? ONE : sums[i].z;
  field_invert_all(inverses, count);
  for (int i = 0; i < count; i++) out[i] = scaled(&sums[i].x, &sums[i].y, &inverses[i]);
}

// p, 3 p, 5 p, ...
static void odd_multiples(Sum *out, Sum p, int count) {
  out[0] = p;
  double_sum(&p);
  for (int i = 1; i < count; i++) {
    out[i] = out[i - 1];
    add_sum(&out[i], &p);
  }
}
