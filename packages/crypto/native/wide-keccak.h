// keccak256 of eight messages at once. Each lane takes the next message when its own has ended.
#pragma once
#include <string.h>

#include "wide-field.h"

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

WIDE_INLINE Lanes rotated(Lanes a, int bits) { return a << bits | a >> ((64 - bits) & 63); }

WIDE_INLINE void permute(Lanes a[STATE_WORDS]) {
  for (int round = 0; round < ROUNDS; round++) {
    Lanes parity[5], b[STATE_WORDS];
    UNROLLED for (int x = 0; x < 5; x++) parity[x] = a[x] ^ a[x + 5] ^ a[x + 10] ^ a[x + 15] ^ a[x + 20];
    UNROLLED for (int x = 0; x < 5; x++) {
      Lanes mixed = parity[(x + 4) % 5] ^ rotated(parity[(x + 1) % 5], 1);
      UNROLLED for (int y = 0; y < 5; y++) {
        b[y + 5 * ((2 * x + 3 * y) % 5)] = rotated(a[x + 5 * y] ^ mixed, ROTATIONS[x + 5 * y]);
      }
    }
    UNROLLED for (int y = 0; y < 5; y++) {
      const Lanes *row = b + 5 * y;
      UNROLLED for (int x = 0; x < 5; x++) a[x + 5 * y] = row[x] ^ (~row[(x + 1) % 5] & row[(x + 2) % 5]);
    }
    a[0] ^= ROUND_CONSTANTS[round];
  }
}

// Messages that follow each other, and room for their digests.
typedef struct {
  const uint8_t *bytes;
  size_t length;
  const uint32_t *lengths;
  size_t count;
  uint8_t *digests;
} Messages;

// The rest of the message in a lane. An idle lane has no digest.
typedef struct {
  const uint8_t *bytes;
  size_t length;
  uint8_t *digest;
} Message;

// A length beyond the buffer is cut, so that no content of `lengths` can cause a read outside of it.
INLINE Message next_message(Messages *all) {
  size_t wanted = *all->lengths++;
  Message one = {all->bytes, wanted < all->length ? wanted : all->length, all->digests};
  all->bytes += one.length;
  all->length -= one.length;
  all->digests += 8 * DIGEST_WORDS;
  all->count--;
  return one;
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

WIDE void hash_wide(Messages all) {
  Lanes state[STATE_WORDS] = {0}, block[RATE_WORDS] = {0}, continues = {0};
  Message messages[LANES] = {0};
  for (size_t left = all.count; left > 0;) {
    UNROLLED for (int i = 0; i < STATE_WORDS; i++) state[i] &= continues;
    for (int lane = 0; lane < LANES; lane++) {
      if (messages[lane].digest == NULL && all.count > 0) messages[lane] = next_message(&all);
      if (messages[lane].digest == NULL) continue;
      uint64_t words[RATE_WORDS];
      continues[lane] = next_block(&messages[lane], words) ? 0 : UINT64_MAX;
      for (int i = 0; i < RATE_WORDS; i++) block[i][lane] = words[i];
    }
    UNROLLED for (int i = 0; i < RATE_WORDS; i++) state[i] ^= block[i];
    permute(state);
    for (int lane = 0; lane < LANES; lane++) {
      if (messages[lane].digest == NULL || continues[lane]) continue;
      for (int i = 0; i < DIGEST_WORDS; i++) memcpy(messages[lane].digest + 8 * i, &(uint64_t){state[i][lane]}, 8);
      messages[lane].digest = NULL;
      left--;
    }
  }
}
