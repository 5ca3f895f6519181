// sm2p256v1 (GB/T 32918.5-2017 §2): y^2 = x^3 - 3 x + b. Coordinates and b are in the form of the field.
#pragma once
#include "sm2-field.h"
#include "point.h"

static const Number ORDER = {{0x53bbf40939d54123, 0x7203df6b21c6052b, 0xffffffffffffffff, 0xfffffffeffffffff}};
static const Number B = {{0x90d230632bc0dd42, 0x71cf379ae9b537ab, 0x527981505ea51c3c, 0x240fe188ba20e2c8}};
static const Point GENERATOR = {
    {{0x61328990f418029e, 0x3e7981eddca6c050, 0xd6a1ed99ac24c3c3, 0x91167a5ee1c13b05}},
    {{0xc1354e593c2d0ddd, 0xc1f5e5788d3295fa, 0x8d4cfb066e2a48f8, 0x63cd65d481d735bd}}};

static void right_side(Number *out, const Number *x) {
  field_square(out, x);
  for (int i = 0; i < 3; i++) field_sub(out, out, &FIELD_ONE);
  field_mul(out, out, x);
  field_add(out, out, &B);
}

// The slope is 3 (x - z^2) (x + z^2).
static void double_sum(Sum *p) {
  Number zz, yy, slope, s;
  field_square(&zz, &p->z);
  field_square(&yy, &p->y);
  field_mul(&p->z, &p->y, &p->z);
  field_sub(&s, &p->x, &zz);
  field_add(&zz, &p->x, &zz);
  field_add(&yy, &yy, &yy);
  field_mul(&zz, &zz, &s);
  field_mul(&s, &p->x, &yy);
  field_square(&yy, &yy);
  field_add(&slope, &zz, &zz);
  field_add(&slope, &slope, &zz);
  field_square(&p->x, &slope);
  field_add(&s, &s, &s);
  field_sub(&p->x, &p->x, &s);
  field_sub(&p->x, &p->x, &s);
  field_sub(&s, &s, &p->x);
  field_mul(&p->y, &slope, &s);
  field_add(&p->z, &p->z, &p->z);
  field_add(&yy, &yy, &yy);
  field_sub(&p->y, &p->y, &yy);
}
