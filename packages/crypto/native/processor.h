// Which instructions this processor can run.
#pragma once
#include <cpuid.h>
#include <stdbool.h>

static bool has_features(unsigned wanted) {
  unsigned a, features, c, d;
  return __get_cpuid_count(7, 0, &a, &features, &c, &d) && (features & wanted) == wanted;
}

// AVX-512 also needs an operating system that saves its registers: bits 1, 2 and 5 to 7 of XCR0.
static bool are_wide_registers_saved(void) {
  unsigned a, b, features, d, saved;
  if (!__get_cpuid(1, &a, &b, &features, &d) || !(features & bit_OSXSAVE)) return false;
  __asm__ volatile("xgetbv" : "=a"(saved), "=d"(d) : "c"(0));
  return (saved & 0xe6) == 0xe6;
}

static bool can_run_engine(void) { return has_features(bit_BMI2 | bit_ADX); }

static bool can_run_wide(void) {
  return can_run_engine() && has_features(bit_AVX2 | bit_AVX512F | bit_AVX512IFMA) && are_wide_registers_saved();
}
