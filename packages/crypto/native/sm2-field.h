// The field of sm2p256v1, p = 2^256 - 2^224 - 2^96 + 2^64 - 1, in Montgomery's form: x is stored as x R, with R = 2^256.
// An element is any number of 256 bits, so the smallest have two forms.
#pragma once
#include "inverse.h"

static const Number PRIME = {{0xffffffffffffffff, 0xffffffff00000000, 0xffffffffffffffff, 0xfffffffeffffffff}};
// R, R^2 and R^3 modulo p.
static const Number FIELD_ONE = {{0x0000000000000001, 0x00000000ffffffff, 0x0000000000000000, 0x0000000100000000}};
static const Number R_SQUARED = {{0x0000000200000003, 0x00000002ffffffff, 0x0000000100000001, 0x0000000400000002}};
static const Number R_CUBED = {{0x0000001200000016, 0x0000000efffffff8, 0x0000000a0000000c, 0x0000001b00000009}};

// Adds or subtracts R modulo p while the last operation on t0..t3 has overflowed. Twice is the most, and rare.
#define WRAP(first, next) \
  "1: sbb %[lo], %[lo]; mov %k[lo], %k[hi]; neg %[lo]; rorx $32, %[lo], %%rdx;" \
  first " %[lo], %[t0];" next " %[hi], %[t1];" next " $0, %[t2];" next " %%rdx, %[t3]; jc 1b;"

#define ADD_OR_SUBTRACT(first, next) \
  uint64_t t0 = a->word[0], t1 = a->word[1], t2 = a->word[2], t3 = a->word[3], lo, hi; \
  __asm__(first " (%[b]), %[t0];" next " 8(%[b]), %[t1];" next " 16(%[b]), %[t2];" next " 24(%[b]), %[t3];" \
          WRAP(first, next) \
          : [t0] "+&r"(t0), [t1] "+&r"(t1), [t2] "+&r"(t2), [t3] "+&r"(t3), [lo] "=&r"(lo), [hi] "=&r"(hi) \
          : [b] "r"(b), "m"(*b) : "rdx", "cc"); \
  *out = (Number){{t0, t1, t2, t3}}

INLINE void field_add(Number *out, const Number *a, const Number *b) { ADD_OR_SUBTRACT("add", "adc"); }
INLINE void field_sub(Number *out, const Number *a, const Number *b) { ADD_OR_SUBTRACT("sub", "sbb"); }

// (w0, w3, w2, w1) = ((w3 .. w0) + w0 p) / 2^64 = (w3 .. w1) + w0 (2^192 - 2^160 - 2^32 + 1), which is below R again.
#define SHIFT_OUT(w0, w1, w2, w3) \
  "mov %[" #w0 "], %[lo]; mov %[" #w0 "], %[hi]; shl $32, %[lo]; shr $32, %[hi];" \
  "add %[" #w0 "], %[" #w1 "]; adc $0, %[" #w2 "]; adc $0, %[" #w3 "]; adc $0, %[" #w0 "];" \
  "sub %[lo], %[" #w1 "]; sbb %[hi], %[" #w2 "]; sbb %[lo], %[" #w3 "]; sbb %[hi], %[" #w0 "];"

// Divides t7..t0 by R.
#define REDUCE \
  SHIFT_OUT(t0, t1, t2, t3) SHIFT_OUT(t1, t2, t3, t0) SHIFT_OUT(t2, t3, t0, t1) SHIFT_OUT(t3, t0, t1, t2) \
  "add %[t4], %[t0]; adc %[t5], %[t1]; adc %[t6], %[t2]; adc %[t7], %[t3];" WRAP("add", "adc")
#define REDUCE_INPUTS
#include "product.h"

static Number element_of(Number a) {
  field_mul(&a, &a, &R_SQUARED);
  return a;
}

static void field_invert_all(Number *values, int count) {
  invert_all(values, count, &PRIME, field_mul);
  for (int i = 0; i < count; i++) field_mul(&values[i], &values[i], &R_CUBED);
}
