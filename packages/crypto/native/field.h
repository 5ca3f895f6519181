// The field of secp256k1, p = 2^256 - FOLD. An element is any number of 256 bits, so the smallest have two forms.
// Results may overwrite arguments. Assembly is used because C cannot express the two carry chains of ADCX and ADOX.
#pragma once
#include "number.h"

static const Number PRIME = {{0xfffffffefffffc2f, -1ull, -1ull, -1ull}};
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

// (high, low) += rdx * factor
#define TERM(factor, low, high) "mulx " factor ", %[lo], %[hi]; adcx %[lo], %[" #low "]; adox %[hi], %[" #high "];"

// (w4 .. w0) = (w3 .. w0) + b * the word of a at this offset
#define ROW(offset, w0, w1, w2, w3, w4) \
  "mov " #offset "(%[a]), %%rdx; xor %k[" #w4 "], %k[" #w4 "];" TERM("(%[b])", w0, w1) TERM("8(%[b])", w1, w2) \
  TERM("16(%[b])", w2, w3) TERM("24(%[b])", w3, w4) "adc $0, %[" #w4 "];"

// Reduces t7..t0 to t3..t0. The first fold leaves 34 bits in t4. If the second overflows, at most 67 bits remain.
#define REDUCE \
  "mov %[fold], %%rdx; xor %k[lo], %k[lo];" TERM("%[t4]", t0, t1) "mov $0, %k[t4];" TERM("%[t5]", t1, t2) \
  TERM("%[t6]", t2, t3) TERM("%[t7]", t3, t4) "adc $0, %[t4];" \
  "mulx %[t4], %[lo], %[hi]; add %[lo], %[t0]; adc %[hi], %[t1]; adc $0, %[t2]; adc $0, %[t3]; jnc 1f;" \
  "add %%rdx, %[t0]; adc $0, %[t1]; 1:"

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
          : PRODUCT_WORDS : [a] "r"(a), [b] "r"(b), [fold] "m"(FOLD) : "rdx", "cc", "memory");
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
          : PRODUCT_WORDS : [a] "r"(a), [fold] "m"(FOLD) : "rdx", "cc", "memory");
  *out = (Number){{t0, t1, t2, t3}};
}

INLINE bool field_is_zero(const Number *a) { return is_equal(a, &ZERO) || is_equal(a, &PRIME); }

// Chooses the form below p.
static void field_normalize(Number *a) {
  if (!is_less(a, &PRIME)) subtract(a, a, &PRIME);
}
