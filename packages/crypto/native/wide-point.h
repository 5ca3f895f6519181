// Eight points at once. All lanes run the same instructions, so an addition cannot treat equal and opposite points.
// It gives z = 0 for them, and every later z is a multiple of that. One look at the last z finds such a lane.
#pragma once
#include "curve.h"
#include "wide-number.h"

typedef struct {
  Elements x, y;
} Points;

// The points (x / z^2, y / z^3).
typedef struct {
  Elements x, y, z;
} Sums;

// The largest weight is 9.
WIDE __attribute__((noinline)) void double_sums(Sums *p) {
  Elements yy = carried(square(p->y));
  Elements slope = carried(times(3, square(p->x)));
  p->z = carried(times(2, product(p->y, p->z)));
  Loose s = times(4, product(p->x, yy));
  p->x = carried_signed(minus(square(slope), times(2, s)));
  Elements run = carried_signed(minus(s, loose(p->x)));
  Loose fourth = times(8, square(yy));
  p->y = carried_signed(minus(product(slope, run), fourth));
}

// out = p + q, or p - q in the lanes of `negative`. Also writes the factor by which z grows. The largest weight is 4.
WIDE __attribute__((noinline)) void add_points(Sums *restrict out, Elements *restrict growth, const Sums *p,
                                               const Points *q, Mask negative) {
  Elements zz = carried(square(p->z));
  Elements yz = carried(product(q->y, p->z));
  Elements run = *growth = carried_signed(minus(product(q->x, zz), loose(p->x)));
  Elements rise = carried_signed(minus(negated_in(negative, product(yz, zz)), loose(p->y)));
  Elements run_squared = carried(square(run));
  out->z = carried(product(p->z, run));
  Elements cube = carried(product(run_squared, run));
  Loose v = product(run_squared, p->x);
  out->x = carried_signed(minus(minus(square(rise), loose(cube)), times(2, v)));
  Elements back = carried_signed(minus(v, loose(out->x)));
  Loose old_y = product(p->y, cube);
  out->y = carried_signed(minus(product(rise, back), old_y));
}

WIDE_INLINE void replace_sums(Sums *out, Mask mask, const Sums *p) {
  replace(&out->x, mask, &p->x);
  replace(&out->y, mask, &p->y);
  replace(&out->z, mask, &p->z);
}

// q, or -q in the lanes of `negative`: z = -1 changes the sign of y.
WIDE Sums sums_of(const Points *q, Mask negative) {
  return (Sums){q->x, q->y, carried_signed(negated_in(negative, loose(in_all_lanes(&ONE))))};
}

// (z^2, z^3)
WIDE Points powers_of(const Elements *z) {
  Points out;
  wide_mul(&out.x, z, z);
  wide_mul(&out.y, &out.x, z);
  return out;
}

WIDE void scale_points(Points *p, const Points *powers) {
  wide_mul(&p->x, &p->x, &powers->x);
  wide_mul(&p->y, &p->y, &powers->y);
}
