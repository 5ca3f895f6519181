// Points of the curve y^2 = x^3 + 7. Additions handle equal, opposite and infinite points.
// Formulas place independent products next to each other, so that the processor overlaps them.
#pragma once
#include "field.h"
#include "inverse.h"

typedef struct {
  Number x, y;
} Point;

// The point (x / z^2, y / z^3). It is infinite if z is zero.
typedef struct {
  Number x, y, z;
} Sum;

static const Sum INFINITE = {{{0}}, {{0}}, {{0}}};
static const Point GENERATOR = {
    {{0x59f2815b16f81798, 0x029bfcdb2dce28d9, 0x55a06295ce870b07, 0x79be667ef9dcbbac}},
    {{0x9c47d08ffb10d4b8, 0xfd17b448a6855419, 0x5da4fbfc0e1108a8, 0x483ada7726a3c465}}};

INLINE bool is_infinite(const Sum *p) { return field_is_zero(&p->z); }

// x^3 + 7
static void right_side(Number *out, const Number *x) {
  field_square(out, x);
  field_mul(out, out, x);
  field_add(out, out, &(Number){{7}});
}

static bool is_on_curve(const Point *p) {
  Number left, right;
  field_square(&left, &p->y);
  right_side(&right, &p->x);
  field_sub(&left, &left, &right);
  return field_is_zero(&left);
}

// lambda * (x, y) = (beta * x, y)
static const Number BETA = {{0xc1396c28719501ee, 0x9cf0497512f58995, 0x6e64479eac3434e9, 0x7ae96a2b657c0710}};

static Point times_lambda(Point p) {
  field_mul(&p.x, &p.x, &BETA);
  return p;
}

static void double_sum(Sum *p) {
  Number xx, yy, slope, s;
  field_square(&yy, &p->y);
  field_square(&xx, &p->x);
  field_mul(&p->z, &p->y, &p->z);
  field_add(&yy, &yy, &yy);
  field_add(&slope, &xx, &xx);
  field_add(&slope, &slope, &xx);
  field_mul(&s, &p->x, &yy);
  field_square(&p->x, &slope);
  field_square(&yy, &yy);
  field_add(&s, &s, &s);
  field_sub(&p->x, &p->x, &s);
  field_sub(&p->x, &p->x, &s);
  field_sub(&s, &s, &p->x);
  field_mul(&p->y, &slope, &s);
  field_add(&p->z, &p->z, &p->z);
  field_add(&yy, &yy, &yy);
  field_sub(&p->y, &p->y, &yy);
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
    *p = (Sum){term.x, term.y, ONE};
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
  invert_all(inverses, count, &PRIME, field_mul);
  for (int i = 0; i < count; i++) out[i] = scaled(&sums[i].x, &sums[i].y, &inverses[i]);
}
