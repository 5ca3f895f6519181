// Reads pairs of numbers and writes the result of each operation in the field of SM2.
#include <stdio.h>

#include "../native/sm2-field.h"

int main(void) {
  uint8_t bytes[64];
  while (fread(bytes, 64, 1, stdin) == 1) {
    Number a = number_of(bytes), b = number_of(bytes + 32), out[4];
    field_add(&out[0], &a, &b);
    field_sub(&out[1], &a, &b);
    field_mul(&out[2], &a, &b);
    field_square(&out[3], &a);
    for (int i = 0; i < 4; i++) {
      field_normalize(&out[i]);
      write_number(bytes, &out[i]);
      fwrite(bytes, 32, 1, stdout);
    }
  }
}
