// Reads raw limbs and writes the raw limbs of each result, so that a test can reach and check their bounds.
#include <stdio.h>

#include "../native/wide-number.h"

WIDE Elements through_numbers(const Elements *a) {
  Number numbers[LANES];
  const Number *each[LANES];
  for (int lane = 0; lane < LANES; lane++) {
    numbers[lane] = number_in_lane(a, lane);
    each[lane] = &numbers[lane];
  }
  return elements_of(each);
}

WIDE void answer(void) {
  struct { Elements a, b; Loose sum; } in;
  while (fread(&in, sizeof in, 1, stdin) == 1) {
    Loose out[] = {product(in.a, in.b), square(in.a), loose(carried(product(in.a, in.b))),
                   loose(carried_signed(in.sum)), loose(through_numbers(&in.a))};
    fwrite(out, sizeof out, 1, stdout);
  }
}

int main(void) { answer(); }
