// The field of secp256k1, p = 2^256 - FOLD. An element is any number of 256 bits, so the smallest have two forms.
#pragma once
#include "inverse.h"

static const Number PRIME = {{0xfffffffefffffc2f, -1ull, -1ull, -1ull}};
static const Number FIELD_ONE = {{1}};
// 2^256 modulo p.
static const uint64_t FOLD = 0x1000003d1;

// Adds or subtracts `lo` to t0..t3. After an overflow it does the same with FOLD, which cannot overflow again.
#define WRAP(first, next) \
  first " %[lo], %[t0]; jnc 2f; 1:" next " $0, %[t1];" next " $0, %[t2];" next " $0, %[t3]; jnc 2f;" \
  first " %[fold], %[t0]; jc 1b; 2:"

#define ADD_OR_SUBTRACT(first, next) \
  uint64_t t0 = a->word[0], t1 = a->word[1], t2 = a->word[2], t3 = a->word[3], lo = 0; \
  __asm__(first " (%[b]), %[t0];" next " 8(%[b]), %[t1];" next " 16(%[b]), %[t2];" next " 24(%[b]), %[t3];" \
          "cmovc %[fold], %[lo];" WRAP(first, next) \
          : [t0] "+&r"(t0), [t1] "+&r"(t1), [t2] "+&r"(t2), [t3] "+&r"(t3), [lo] "+&r"(lo) \
          : [b] "r"(b), "m"(*b), [fold] "m"(FOLD) : "cc"); \
  *out = (Number){{t0, t1, t2, t3}}

INLINE void field_add(Number *out, const Number *a, const Number *b) { ADD_OR_SUBTRACT("add", "adc"); }
INLINE void field_sub(Number *out, const Number *a, const Number *b) { ADD_OR_SUBTRACT("sub", "sbb"); }

// Reduces t7..t0 to t3..t0. The first fold leaves 34 bits in t4. If the second overflows, at most 67 bits remain.
#define REDUCE \
  "mov %[fold], %%rdx; xor %k[lo], %k[lo];" TERM("%[t4]", t0, t1) "mov $0, %k[t4];" TERM("%[t5]", t1, t2) \
  TERM("%[t6]", t2, t3) TERM("%[t7]", t3, t4) "adc $0, %[t4];" \
  "mulx %[t4], %[lo], %[hi]; add %[lo], %[t0]; adc %[hi], %[t1]; adc $0, %[t2]; adc $0, %[t3]; jnc 1f;" \
  "add %%rdx, %[t0]; adc $0, %[t1]; 1:"

#define REDUCE_INPUTS , [fold] "m"(FOLD)
#include "product.h"

static void field_invert_all(Number *values, int count) { invert_all(values, count, &PRIME, field_mul); }
