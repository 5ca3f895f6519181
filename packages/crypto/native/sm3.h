// SM3 (GB/T 32905-2016) of one message, and of eight at once with AVX2.
#pragma once
#include "messages.h"

enum { SM3_WORDS = 8, SM3_BLOCK_WORDS = 16, SM3_BLOCK_BYTES = 64, SM3_LANES = 8 };

static const uint32_t SM3_START[SM3_WORDS] = {0x7380166f, 0x4914b2b9, 0x172442d7, 0xda8a0600,
                                              0xa96f30bc, 0x163138aa, 0xe38dee4d, 0xb0fb0e4e};

// Expansion and compression (§5.3), for words or vectors. `w` is the block, and then the last 16 expanded words.
#define COMPRESS(state, w) \
  { \
    typedef uint32_t Word; \
    __typeof__(*w) a = state[0], b = state[1], c = state[2], d = state[3]; \
    __typeof__(*w) e = state[4], f = state[5], g = state[6], h = state[7], x, y; \
    UNROLLED for (int j = 0; j < 64; j++) { \
      if (j >= 12) { \
        x = w[(j + 4) % 16] ^ w[(j + 11) % 16] ^ ROTATED(w[(j + 1) % 16], 15); \
        w[(j + 4) % 16] = x ^ ROTATED(x, 15) ^ ROTATED(x, 23) ^ ROTATED(w[(j + 7) % 16], 7) ^ w[(j + 14) % 16]; \
      } \
      Word constant = j < 16 ? 0x79cc4519 : 0x7a879d8a; \
      x = ROTATED(a, 12); \
      y = ROTATED(x + e + ROTATED(constant, j % 32), 7); \
      x = (j < 16 ? a ^ b ^ c : (a & (b | c)) | (b & c)) + d + (w[j % 16] ^ w[(j + 4) % 16]) + (x ^ y); \
      y = (j < 16 ? e ^ f ^ g : ((f ^ g) & e) ^ g) + h + w[j % 16] + y; \
      d = c, c = ROTATED(b, 9), b = a, a = x; \
      h = g, g = ROTATED(f, 19), f = e, e = y ^ ROTATED(y, 9) ^ ROTATED(y, 17); \
    } \
    state[0] ^= a, state[1] ^= b, state[2] ^= c, state[3] ^= d; \
    state[4] ^= e, state[5] ^= f, state[6] ^= g, state[7] ^= h; \
  }

typedef struct {
  Message message;
  // The first byte of the next block. It passes the length when the padding needs a block of its own.
  size_t at;
} Sm3Reader;

// Writes the words `stride` apart. Returns whether it is the last block, which ends with the length (§5.2).
INLINE bool next_sm3_block(Sm3Reader *reader, uint32_t *words, int stride) {
  size_t at = reader->at, length = reader->message.length;
  uint8_t padded[SM3_BLOCK_BYTES];
  const uint8_t *bytes = padded;
  bool is_last = length + 9 <= at + SM3_BLOCK_BYTES;
  if (at + SM3_BLOCK_BYTES <= length) {
    bytes = reader->message.bytes + at;
  } else {
    memset(padded, 0, sizeof padded);
    if (at < length) memcpy(padded, reader->message.bytes + at, length - at);
    if (at <= length) padded[length - at] = 0x80;
    if (is_last) memcpy(padded + 56, &(uint64_t){__builtin_bswap64(8 * length)}, 8);
  }
  UNROLLED for (int i = 0; i < SM3_BLOCK_WORDS; i++) {
    uint32_t word;
    memcpy(&word, bytes + 4 * i, 4);
    words[stride * i] = __builtin_bswap32(word);
  }
  reader->at += SM3_BLOCK_BYTES;
  return is_last;
}

INLINE void write_sm3_digest(uint8_t *digest, const uint32_t *words, int stride) {
  for (int i = 0; i < SM3_WORDS; i++) memcpy(digest + 4 * i, &(uint32_t){__builtin_bswap32(words[stride * i])}, 4);
}

AVX2 void sm3_one(Message one) {
  uint32_t state[SM3_WORDS], block[SM3_BLOCK_WORDS];
  memcpy(state, SM3_START, sizeof state);
  Sm3Reader reader = {one, 0};
  for (bool is_last = false; !is_last;) {
    is_last = next_sm3_block(&reader, block, 1);
    COMPRESS(state, block)
  }
  write_sm3_digest(one.digest, state, 1);
}

typedef uint32_t EightWords __attribute__((vector_size(32), may_alias));

AVX2 void sm3_eight(Messages all) {
  EightWords state[SM3_WORDS] = {0}, block[SM3_BLOCK_WORDS] = {0};
  Sm3Reader readers[SM3_LANES] = {0};
  bool is_last[SM3_LANES] = {0};
  for (size_t left = all.count; left > 0;) {
    for (int lane = 0; lane < SM3_LANES; lane++) {
      if (readers[lane].message.digest == nullptr) {
        if (all.count == 0) continue;
        readers[lane] = (Sm3Reader){next_message(&all), 0};
        for (int i = 0; i < SM3_WORDS; i++) state[i][lane] = SM3_START[i];
      }
      is_last[lane] = next_sm3_block(&readers[lane], (uint32_t *)block + lane, SM3_LANES);
    }
    COMPRESS(state, block)
    for (int lane = 0; lane < SM3_LANES; lane++) {
      if (readers[lane].message.digest == nullptr || !is_last[lane]) continue;
      write_sm3_digest(readers[lane].message.digest, (uint32_t *)state + lane, SM3_LANES);
      readers[lane].message.digest = nullptr;
      left--;
    }
  }
}

static void sm3_all(Messages all) {
  if (all.count > 2) sm3_eight(all);
  else while (all.count > 0) sm3_one(next_message(&all));
}
