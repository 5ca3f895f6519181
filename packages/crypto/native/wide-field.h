// Eight elements of the field at once, one in each 64-bit lane of AVX-512. An element is five limbs, 52 bits apart.
//
// IFMA multiplies only the low 52 bits of a lane, so there are two types, and the compiler keeps them apart:
//   Elements  can be multiplied. Limbs 0 to 3 are below 2^52, limb 4 is below 2^49.
//   Loose     products and their sums, without carries. Limbs are signed, with a size of at most weight * 2^56.
// A product and loose(a) have the weight 1 and no negative limb. Weights add up in sums and differences.
// The limit is 15.
#pragma once
#include <immintrin.h>

#include "field.h"

// Only functions with this mark contain AVX-512, so the rest of the binary runs on older processors.
#define WIDE static __attribute__((target("avx512f,avx512ifma")))
#define WIDE_INLINE WIDE inline __attribute__((always_inline))

#define LANES 8
#define LIMBS 5
#define LIMB_MASK ((1ull << 52) - 1)
#define TOP_MASK ((1ull << 48) - 1)

typedef uint64_t Lanes __attribute__((vector_size(64)));
// One bit per lane.
typedef __mmask8 Mask;

typedef struct {
  Lanes limb[LIMBS];
} Elements;

typedef struct {
  Lanes limb[LIMBS];
} Loose;

WIDE_INLINE Lanes all_lanes(uint64_t value) { return (Lanes){0} + value; }

WIDE_INLINE Mask equal_lanes(Lanes a, uint64_t value) {
  return _mm512_cmpeq_epi64_mask((__m512i)a, (__m512i)all_lanes(value));
}

WIDE_INLINE Lanes choose_lanes(Mask mask, Lanes yes, Lanes no) {
  return (Lanes)_mm512_mask_mov_epi64((__m512i)no, mask, (__m512i)yes);
}

// sum + the low half of a b. Both functions ignore the bits of a and b above the lowest 52.
WIDE_INLINE Lanes add_low(Lanes sum, Lanes a, Lanes b) {
  return (Lanes)_mm512_madd52lo_epu64((__m512i)sum, (__m512i)a, (__m512i)b);
}

WIDE_INLINE Lanes add_high(Lanes sum, Lanes a, Lanes b) {
  return (Lanes)_mm512_madd52hi_epu64((__m512i)sum, (__m512i)a, (__m512i)b);
}

// Overwrites the lanes of the mask.
WIDE_INLINE void replace(Elements *out, Mask mask, const Elements *a) {
  UNROLLED for (int i = 0; i < LIMBS; i++) out->limb[i] = choose_lanes(mask, a->limb[i], out->limb[i]);
}

WIDE_INLINE Loose loose(Elements a) { return (Loose){{a.limb[0], a.limb[1], a.limb[2], a.limb[3], a.limb[4]}}; }

WIDE_INLINE Loose plus(Loose a, Loose b) {
  UNROLLED for (int i = 0; i < LIMBS; i++) a.limb[i] += b.limb[i];
  return a;
}

WIDE_INLINE Loose minus(Loose a, Loose b) {
  UNROLLED for (int i = 0; i < LIMBS; i++) a.limb[i] -= b.limb[i];
  return a;
}

WIDE_INLINE Loose times(int factor, Loose a) {
  UNROLLED for (int i = 0; i < LIMBS; i++) a.limb[i] *= factor;
  return a;
}

WIDE_INLINE Loose negated_in(Mask mask, Loose a) {
  UNROLLED for (int i = 0; i < LIMBS; i++) a.limb[i] = choose_lanes(mask, -a.limb[i], a.limb[i]);
  return a;
}

// For limbs in [0, 2^62). The 14 bits above 2^256 times FOLD fit into 47 bits. Limb 4 ends at most at 2^48 + 2^10.
WIDE_INLINE Elements carried(Loose a) {
  Elements out;
  Lanes sum = add_low(a.limb[0], a.limb[4] >> 48, all_lanes(FOLD));
  a.limb[4] &= TOP_MASK;
  UNROLLED for (int i = 0; i < LIMBS - 1; i++) {
    out.limb[i] = sum & LIMB_MASK;
    sum = a.limb[i + 1] + (sum >> 52);
  }
  out.limb[4] = sum;
  return out;
}

// For limbs of either sign. It first adds 2^12 p, written with limbs between 15 * 2^56 and 2^61.
WIDE_INLINE Elements carried_signed(Loose a) {
  a.limb[0] += (1ull << 61) - (FOLD << 12);
  UNROLLED for (int i = 1; i < LIMBS - 1; i++) a.limb[i] += (1ull << 61) - (1 << 9);
  a.limb[4] += (1ull << 60) - (1 << 9);
  return carried(a);
}

// Folds columns 5 to 9 of a product into 0 to 4, with 2^260 = 16 FOLD (37 bits). A column is a sum of at most nine
// halves below 2^52, and column 9 is below 2^46. Folding adds at most three more, so a limb is below 12 * 2^52 < 2^56.
WIDE_INLINE Loose folded(Lanes column[2 * LIMBS]) {
  Lanes fold = all_lanes(FOLD << 4);
  column[4] = add_low(column[4], column[9], fold);
  Lanes rest = add_high(column[5], column[9], fold);
  UNROLLED for (int i = 0; i < LIMBS - 1; i++) {
    column[i] = add_low(column[i], rest, fold);
    column[i + 1] = add_high(column[i + 1], rest, fold);
    rest >>= 52;
    if (i < LIMBS - 2) rest += column[i + 6];
  }
  // The carry of column 8 has two bits, so its product has no high half.
  return (Loose){{column[0], column[1], column[2], column[3], add_low(column[4], rest, fold)}};
}

WIDE_INLINE void add_to_columns(Lanes *column, Lanes a, Lanes b) {
  column[0] = add_low(column[0], a, b);
  column[1] = add_high(column[1], a, b);
}

// High limbs come first, because folding waits for their columns.
WIDE_INLINE Loose product(Elements a, Elements b) {
  Lanes column[2 * LIMBS] = {{0}};
  UNROLLED for (int i = LIMBS - 1; i >= 0; i--) {
    UNROLLED for (int j = LIMBS - 1; j >= 0; j--) add_to_columns(column + i + j, a.limb[i], b.limb[j]);
  }
  return folded(column);
}

// Computes each of the ten products of different limbs once.
WIDE_INLINE Loose square(Elements a) {
  Lanes column[2 * LIMBS] = {{0}};
  UNROLLED for (int i = LIMBS - 1; i > 0; i--) {
    UNROLLED for (int j = i - 1; j >= 0; j--) add_to_columns(column + i + j, a.limb[i], a.limb[j]);
  }
  UNROLLED for (int i = 0; i < 2 * LIMBS; i++) column[i] += column[i];
  UNROLLED for (int i = LIMBS - 1; i >= 0; i--) add_to_columns(column + 2 * i, a.limb[i], a.limb[i]);
  return folded(column);
}

// A call, for places where small code matters more than overlap with the next product.
WIDE __attribute__((noinline)) void wide_mul(Elements *out, const Elements *a, const Elements *b) {
  *out = carried(product(*a, *b));
}
