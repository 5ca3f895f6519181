// Numbers of 256 bits as four words, lowest first.
#pragma once
#include <stddef.h>
#include <stdint.h>

#define INLINE static inline __attribute__((always_inline))
// Words stay in registers only when their loops are unrolled.
#define UNROLLED _Pragma("GCC unroll 64")

typedef unsigned __int128 Wide;
typedef struct {
  uint64_t word[4];
} Number;

static const Number ZERO = {{0}};
static const Number ONE = {{1}};

INLINE int least(int a, int b) { return a < b ? a : b; }

// Reads 32 bytes, highest first.
static Number number_of(const uint8_t *bytes) {
  Number out = ZERO;
  for (int i = 0; i < 32; i++) out.word[3 - i / 8] = out.word[3 - i / 8] << 8 | bytes[i];
  return out;
}

static void write_number(uint8_t *bytes, const Number *a) {
  for (int i = 0; i < 32; i++) bytes[31 - i] = a->word[i / 8] >> (8 * (i % 8));
}

INLINE bool is_equal(const Number *a, const Number *b) {
  return a->word[0] == b->word[0] && a->word[1] == b->word[1] && a->word[2] == b->word[2] &&
         a->word[3] == b->word[3];
}

static bool is_less(const Number *a, const Number *b) {
  for (int i = 3; i >= 0; i--) {
    if (a->word[i] != b->word[i]) return a->word[i] < b->word[i];
  }
  return false;
}

// Returns the carry.
static bool add(Number *out, const Number *a, const Number *b) {
  Wide sum = 0;
  for (int i = 0; i < 4; i++) out->word[i] = sum = (sum >> 64) + a->word[i] + b->word[i];
  return sum >> 64;
}

// Returns the borrow.
static bool subtract(Number *out, const Number *a, const Number *b) {
  Wide rest = 0;
  for (int i = 0; i < 4; i++) out->word[i] = rest = (Wide)a->word[i] - b->word[i] - (rest >> 127);
  return rest >> 127;
}

typedef union {
  uint64_t word[8];
  struct {
    Number low, high;
  };
} Product;

static Product multiply(const Number *a, const Number *b) {
  Product out = {{0}};
  for (int i = 0; i < 4; i++) {
    Wide sum = 0;
    for (int j = 0; j < 4; j++) {
      sum = (sum >> 64) + (Wide)a->word[i] * b->word[j] + out.word[i + j];
      out.word[i + j] = sum;
    }
    out.word[i + 4] = sum >> 64;
  }
  return out;
}

// Up to 16 bits, from a place below 256.
INLINE int bits_of(const Number *a, unsigned place, int count) {
  Wide next = place < 192 ? a->word[place / 64 + 1] : 0;
  return ((next << 64 | a->word[place / 64]) >> (place % 64)) & ((1 << count) - 1);
}

// Writes the few odd digits of sign * a (wNAF). The other places stay zero. The last place is for a carry.
INLINE void write_odd_digits(int16_t *out, int places, const Number *a, int width, int sign) {
  for (int place = 0, carry = 0; place < places; place++) {
    int digit = bits_of(a, place, width) + carry;
    if (digit % 2 == 0) continue;
    carry = digit >> (width - 1);
    out[place] = sign * (digit - (carry << width));
    place += width - 1;
  }
}
