// Moves numbers of four words into lanes and back.
#pragma once
#include "wide-field.h"

WIDE_INLINE Elements elements_of_words(Lanes w0, Lanes w1, Lanes w2, Lanes w3) {
  return (Elements){{w0 & LIMB_MASK, (w0 >> 52 | w1 << 12) & LIMB_MASK, (w1 >> 40 | w2 << 24) & LIMB_MASK,
                     (w2 >> 28 | w3 << 36) & LIMB_MASK, w3 >> 16}};
}

WIDE_INLINE Elements in_all_lanes(const Number *a) {
  return elements_of_words(all_lanes(a->word[0]), all_lanes(a->word[1]), all_lanes(a->word[2]), all_lanes(a->word[3]));
}

WIDE_INLINE Lanes pair_of(const Number *a, const Number *b) {
  __m512i low = _mm512_castsi256_si512(_mm256_loadu_si256((const __m256i_u *)a));
  return (Lanes)_mm512_inserti64x4(low, _mm256_loadu_si256((const __m256i_u *)b), 1);
}

// Whole loads and a transposition, because gather instructions are slow on many processors.
WIDE_INLINE Elements elements_of(const Number *const numbers[LANES]) {
  Lanes low[2], high[2];
  UNROLLED for (int i = 0; i < 2; i++) {
    Lanes a = pair_of(numbers[4 * i], numbers[4 * i + 1]), b = pair_of(numbers[4 * i + 2], numbers[4 * i + 3]);
    low[i] = __builtin_shuffle(a, b, (Lanes){0, 4, 8, 12, 1, 5, 9, 13});
    high[i] = __builtin_shuffle(a, b, (Lanes){2, 6, 10, 14, 3, 7, 11, 15});
  }
  Lanes even = {0, 1, 2, 3, 8, 9, 10, 11}, odd = even + 4;
  return elements_of_words(__builtin_shuffle(low[0], low[1], even), __builtin_shuffle(low[0], low[1], odd),
                           __builtin_shuffle(high[0], high[1], even), __builtin_shuffle(high[0], high[1], odd));
}

WIDE Number number_in_lane(const Elements *a, int lane) {
  uint64_t limb[LIMBS];
  for (int i = 0; i < LIMBS; i++) limb[i] = a->limb[i][lane];
  Number out = {{limb[0] | limb[1] << 52, limb[1] >> 12 | limb[2] << 40, limb[2] >> 24 | limb[3] << 28,
                 limb[3] >> 36 | limb[4] << 16}};
  // Limb 4 can hold 2^256.
  if (limb[4] > TOP_MASK) field_add(&out, &out, &(Number){{FOLD}});
  return out;
}

// The item for a lane. Spare lanes repeat the last one, so that they read nothing undefined.
INLINE int item_of(int lane, int count) { return lane < count ? lane : count - 1; }
