// What sm2.c offers. It is compiled by itself, because both curves use the same names.
#pragma once
#include <stddef.h>
#include <stdint.h>

#pragma GCC visibility push(hidden)

// The memory in which one thread keeps its tables. It starts with zeros.
typedef struct Sm2Tables Sm2Tables;
extern const size_t SM2_TABLES_BYTES;

// Writes 1 or 0 for each digest e (32 bytes) and its r, s and public key (128).
void sm2_verify(Sm2Tables *tables, size_t count, const uint8_t *digests, const uint8_t *signatures, uint8_t *valid);

#pragma GCC visibility pop
