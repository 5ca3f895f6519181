// Which instructions this processor can run.
#pragma once
#include <cpuid.h>

static bool has_features(unsigned wanted) {
  unsigned a, features, c, d;
  return __get_cpuid_count(7, 0, &a, &features, &c, &d) && (features & wanted) == wanted;
}

// Vectors also need an operating system that saves their registers. Bits of XCR0 tell that.
enum { AVX2_REGISTERS = 0x06, AVX512_REGISTERS = 0xe6 };

static bool are_saved(unsigned registers) {
  unsigned a, b, features, d, saved;
  if (!__get_cpuid(1, &a, &b, &features, &d) || !(features & bit_OSXSAVE)) return false;
  __asm__ volatile("xgetbv" : "=a"(saved), "=d"(d) : "c"(0));
  return (saved & registers) == registers;
}

static bool can_run_engine(void) { return has_features(bit_BMI2 | bit_ADX); }

static bool can_run_hashes(void) {
  return can_run_engine() && has_features(bit_BMI | bit_AVX2) && are_saved(AVX2_REGISTERS);
}

static bool can_run_wide(void) {
  return can_run_hashes() && has_features(bit_AVX512F | bit_AVX512IFMA) && are_saved(AVX512_REGISTERS);
}
