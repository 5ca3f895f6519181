// secp256k1: y^2 = x^3 + 7.
#pragma once
#include "field.h"
#include "point.h"

static const Point GENERATOR = {
    {{0x59f2815b16f81798, 0x029bfcdb2dce28d9, 0x55a06295ce870b07, 0x79be667ef9dcbbac}},
    {{0x9c47d08ffb10d4b8, 0xfd17b448a6855419, 0x5da4fbfc0e1108a8, 0x483ada7726a3c465}}};

// x^3 + 7
static void right_side(Number *out, const Number *x) {
  field_square(out, x);
  field_mul(out, out, x);
  field_add(out, out, &(Number){{7}});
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
