// What the hashes share. With vectors, each lane takes the next message when its own has ended.
#pragma once
#include <string.h>

#include "number.h"

#define DIGEST_BYTES 32
// Only functions with this mark contain AVX2.
#define AVX2 static __attribute__((target("avx2,bmi,bmi2")))
// For a word, or for each word of a vector.
#define ROTATED(a, bits) ((a) << (bits) | (a) >> (-(bits) & (8 * sizeof(Word) - 1)))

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
  all->digests += DIGEST_BYTES;
  all->count--;
  return one;
}
