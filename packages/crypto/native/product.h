// Products in a field. Its header defines PRIME, and REDUCE from t7..t0 to t3..t0 with its REDUCE_INPUTS.
// Results may overwrite arguments. Assembly is used because C cannot express the two carry chains of ADCX and ADOX.
#pragma once
#include "number.h"

// (high, low) += rdx * factor
#define TERM(factor, low, high) "mulx " factor ", %[lo], %[hi]; adcx %[lo], %[" #low "]; adox %[hi], %[" #high "];"

// (w4 .. w0) = (w3 .. w0) + b * the word of a at this offset
#define ROW(offset, w0, w1, w2, w3, w4) \
  "mov " #offset "(%[a]), %%rdx; xor %k[" #w4 "], %k[" #w4 "];" TERM("(%[b])", w0, w1) TERM("8(%[b])", w1, w2) \
  TERM("16(%[b])", w2, w3) TERM("24(%[b])", w3, w4) "adc $0, %[" #w4 "];"

#define PRODUCT_WORDS \
  [t0] "=&r"(t0), [t1] "=&r"(t1), [t2] "=&r"(t2), [t3] "=&r"(t3), [t4] "=&r"(t4), [t5] "=&r"(t5), \
  [t6] "=&r"(t6), [t7] "=&r"(t7), [lo] "=&r"(lo), [hi] "=&r"(hi)

static inline void field_mul(Number *out, const Number *a, const Number *b) {
  uint64_t t0, t1, t2, t3, t4, t5, t6, t7, lo, hi;
  __asm__("mov (%[a]), %%rdx; mulx (%[b]), %[t0], %[t1];"
          "mulx 8(%[b]), %[lo], %[t2]; add %[lo], %[t1];"
          "mulx 16(%[b]), %[lo], %[t3]; adc %[lo], %[t2];"
          "mulx 24(%[b]), %[lo], %[t4]; adc %[lo], %[t3]; adc $0, %[t4];"
          ROW(8, t1, t2, t3, t4, t5) ROW(16, t2, t3, t4, t5, t6) ROW(24, t3, t4, t5, t6, t7) REDUCE
          : PRODUCT_WORDS : [a] "r"(a), [b] "r"(b) REDUCE_INPUTS : "rdx", "cc", "memory");
  *out = (Number){{t0, t1, t2, t3}};
}

// (high, low) = 2 (high, low) + the square of the word of a at this offset
#define DIAGONAL(offset, low, high) \
  "mov " #offset "(%[a]), %%rdx; mulx %%rdx, %[lo], %[hi];" \
  "adcx %[" #low "], %[" #low "]; adox %[lo], %[" #low "]; adcx %[" #high "], %[" #high "]; adox %[hi], %[" #high "];"

// Computes each of the six products of different words once.
static inline void field_square(Number *out, const Number *a) {
  uint64_t t0, t1, t2, t3, t4, t5, t6, t7, lo, hi;
  __asm__("mov (%[a]), %%rdx; mulx 8(%[a]), %[t1], %[t2];"
          "mulx 16(%[a]), %[lo], %[t3]; add %[lo], %[t2];"
          "mulx 24(%[a]), %[lo], %[t4]; adc %[lo], %[t3]; adc $0, %[t4];"
          "mov 8(%[a]), %%rdx; xor %k[t5], %k[t5];" TERM("16(%[a])", t3, t4) TERM("24(%[a])", t4, t5)
          "mov 16(%[a]), %%rdx; mulx 24(%[a]), %[lo], %[t6]; adc %[lo], %[t5]; adc $0, %[t6];"
          "xor %k[t0], %k[t0]; xor %k[t7], %k[t7];"
          DIAGONAL(0, t0, t1) DIAGONAL(8, t2, t3) DIAGONAL(16, t4, t5) DIAGONAL(24, t6, t7) REDUCE
          : PRODUCT_WORDS : [a] "r"(a) REDUCE_INPUTS : "rdx", "cc", "memory");
  *out = (Number){{t0, t1, t2, t3}};
}

INLINE bool field_is_zero(const Number *a) { return is_equal(a, &ZERO) || is_equal(a, &PRIME); }

// Chooses the form below p.
static void field_normalize(Number *a) {
  if (!is_less(a, &PRIME)) subtract(a, a, &PRIME);
}
