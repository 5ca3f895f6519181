// Splits eight factors into halves and reads their signed digits, at the same places in every lane.
#pragma once
#include "scalar.h"
#include "wide-number.h"

// A half has at most 128 bits. The digit at this place only makes up for a negative digit below it.
#define TOP_PLACE 128

typedef struct {
  // Twice the size, so that the lowest digit also has a bit below it.
  Elements doubled;
  Mask negative;
} Halves;

typedef struct {
  Lanes size;
  Mask negative;
} Digits;

WIDE void split_factors(Halves out[2], const Number *factors, int count) {
  Half halves[LANES][2];
  for (int i = 0; i < count; i++) split_scalar(halves[i], &factors[i]);
  for (int half = 0; half < 2; half++) {
    const Number *sizes[LANES];
    out[half].negative = 0;
    for (int lane = 0; lane < LANES; lane++) {
      const Half *own = &halves[item_of(lane, count)][half];
      sizes[lane] = &own->size;
      out[half].negative |= own->is_negative << lane;
    }
    out[half].doubled = carried(times(2, loose(elements_of(sizes))));
  }
}

// Sizes are at most 2^(width - 1). The top bit of a window is negative, and the next window makes up for it.
WIDE_INLINE Digits digits_at(const Halves *halves, int place, int width) {
  const Lanes *limb = halves->doubled.limb + place / 52;
  Lanes bits = (limb[0] >> place % 52 | limb[1] << (52 - place % 52)) & ((2 << width) - 1);
  Lanes rounded = (bits + 1) >> 1;
  Mask is_high = equal_lanes(bits >> width, 1);
  return (Digits){choose_lanes(is_high, (1 << width) - rounded, rounded), is_high ^ halves->negative};
}
