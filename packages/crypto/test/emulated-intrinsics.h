// The seven intrinsics of the wide path in plain C, after Intel's descriptions. It replaces <immintrin.h> in tests.
#pragma once
#include <stdint.h>

typedef uint64_t __m512i __attribute__((vector_size(64)));
typedef uint64_t __m256i __attribute__((vector_size(32)));
typedef uint64_t __m256i_u __attribute__((vector_size(32), aligned(1), may_alias));
typedef uint8_t __mmask8;

// Inlined, they would take minutes to compile.
#define EMULATED static __attribute__((noinline))
#define EACH_LANE _Pragma("GCC unroll 8") for (int i = 0; i < 8; i++)
#define LOW_52(value) ((uint64_t)(value) & ((1ull << 52) - 1))

EMULATED __mmask8 _mm512_cmpeq_epi64_mask(__m512i a, __m512i b) {
  int mask = 0;
  EACH_LANE mask |= (a[i] == b[i]) << i;
  return mask;
}

EMULATED __m512i _mm512_mask_mov_epi64(__m512i others, __mmask8 mask, __m512i a) {
  EACH_LANE if (mask >> i & 1) others[i] = a[i];
  return others;
}

EMULATED __m512i _mm512_madd52lo_epu64(__m512i sum, __m512i a, __m512i b) {
  EACH_LANE sum[i] += LOW_52(LOW_52(a[i]) * LOW_52(b[i]));
  return sum;
}

EMULATED __m512i _mm512_madd52hi_epu64(__m512i sum, __m512i a, __m512i b) {
  EACH_LANE sum[i] += (uint64_t)((unsigned __int128)LOW_52(a[i]) * LOW_52(b[i]) >> 52);
  return sum;
}

#define _mm256_loadu_si256(address) ((__m256i) * (address))

EMULATED __m512i _mm512_castsi256_si512(__m256i a) { return (__m512i){a[0], a[1], a[2], a[3]}; }

EMULATED __m512i _mm512_inserti64x4(__m512i a, __m256i half, int at) {
  for (int i = 0; i < 4; i++) a[4 * at + i] = half[i];
  return a;
}
