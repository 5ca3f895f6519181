// Reads pairs of numbers and writes the result of each operation. Signatures reach rare carries only by chance.
#include <stdio.h>

#include "../native/curve.h"
#include "../native/scalar.h"

int main(void) {
  uint8_t bytes[64];
  while (fread(bytes, 64, 1, stdin) == 1) {
    Number a = number_of(bytes), b = number_of(bytes + 32), out[8];
    field_add(&out[0], &a, &b);
    field_sub(&out[1], &a, &b);
    field_mul(&out[2], &a, &b);
    field_square(&out[3], &a);
    out[4] = field_is_zero(&a) ? ZERO : inverse_of(a, &PRIME);
    for (int i = 0; i < 5; i++) field_normalize(&out[i]);
    scalar_reduce(&a);
    scalar_reduce(&b);
    scalar_add(&out[5], &a, &b);
    scalar_mul(&out[6], &a, &b);
    out[7] = inverse_of(a, &ORDER);
    for (int i = 0; i < 8; i++) {
      write_number(bytes, &out[i]);
      fwrite(bytes, 32, 1, stdout);
    }
  }
}
