// keccak256 of one message, and of four at once with AVX2.
#pragma once
#include "messages.h"

enum { STATE_WORDS = 25, RATE_WORDS = 17, RATE_BYTES = 8 * RATE_WORDS, DIGEST_WORDS = 4, ROUNDS = 24 };

// FIPS 202, sections 3.2.5 and 3.2.2. Word x + 5y of the state is the lane (x, y) of the standard.
static const uint64_t ROUND_CONSTANTS[ROUNDS] = {
    0x0000000000000001, 0x0000000000008082, 0x800000000000808a, 0x8000000080008000, 0x000000000000808b,
    0x0000000080000001, 0x8000000080008081, 0x8000000000008009, 0x000000000000008a, 0x0000000000000088,
    0x0000000080008009, 0x000000008000000a, 0x000000008000808b, 0x800000000000008b, 0x8000000000008089,
    0x8000000000008003, 0x8000000000008002, 0x8000000000000080, 0x000000000000800a, 0x800000008000000a,
    0x8000000080008081, 0x8000000000008080, 0x0000000080000001, 0x8000000080008008};
static const int ROTATIONS[STATE_WORDS] = {0, 1, 62, 28, 27, 36, 44, 6, 55, 20, 3, 10, 43,
                                           25, 39, 41, 45, 15, 21, 8, 18, 2, 61, 56, 14};

// For a state of words or of vectors.
#define PERMUTE(a) \
  for (int round = 0; round < ROUNDS; round++) { \
    typedef uint64_t Word; \
    __typeof__(*a) parity[5], b[STATE_WORDS]; \
    UNROLLED for (int x = 0; x < 5; x++) parity[x] = a[x] ^ a[x + 5] ^ a[x + 10] ^ a[x + 15] ^ a[x + 20]; \
    UNROLLED for (int x = 0; x < 5; x++) { \
      __typeof__(*a) mixed = parity[(x + 4) % 5] ^ ROTATED(parity[(x + 1) % 5], 1); \
      UNROLLED for (int y = 0; y < 5; y++) { \
        b[y + 5 * ((2 * x + 3 * y) % 5)] = ROTATED(a[x + 5 * y] ^ mixed, ROTATIONS[x + 5 * y]); \
      } \
    } \
    UNROLLED for (int i = 0; i < STATE_WORDS; i++) a[i] = b[i] ^ (~b[i / 5 * 5 + (i + 1) % 5] & b[i / 5 * 5 + (i + 2) % 5]); \
    a[0] ^= ROUND_CONSTANTS[round]; \
  }

// Returns whether it is the last block, which contains the padding.
INLINE bool next_block(Message *one, uint64_t words[RATE_WORDS]) {
  if (one->length >= RATE_BYTES) {
    memcpy(words, one->bytes, RATE_BYTES);
    one->bytes += RATE_BYTES;
    one->length -= RATE_BYTES;
    return false;
  }
  uint8_t *bytes = memset(words, 0, RATE_BYTES);
  if (one->length > 0) memcpy(bytes, one->bytes, one->length);
  bytes[one->length] = 0x01;
  bytes[RATE_BYTES - 1] |= 0x80;
  return true;
}

AVX2 void keccak_one(Message one) {
  uint64_t state[STATE_WORDS] = {0}, words[RATE_WORDS];
  for (bool is_last = false; !is_last;) {
    is_last = next_block(&one, words);
    UNROLLED for (int i = 0; i < RATE_WORDS; i++) state[i] ^= words[i];
    PERMUTE(state)
  }
  UNROLLED for (int i = 0; i < DIGEST_WORDS; i++) memcpy(one.digest + 8 * i, &(uint64_t){state[i]}, 8);
}

typedef uint64_t FourWords __attribute__((vector_size(32)));

AVX2 void keccak_four(Messages all) {
  typedef FourWords Vector;
#include "keccak-lanes.h"
}
