// The Node-API functions of the x64 engine. They only process public data and allocate nothing.
// This file checks all lengths. No content of a buffer determines how much is read or written.
#include <cpuid.h>
#include <node_api.h>

#include "recover.h"
#include "together.h"

static bool is_supported;

// The loader calls it once per process.
__attribute__((constructor)) static void prepare(void) {
  unsigned a, features, c, d;
  is_supported = __get_cpuid_count(7, 0, &a, &features, &c, &d) && (features & bit_BMI2) && (features & bit_ADX);
  if (is_supported) prepare_generator();
}

enum { VALID, DIGESTS, SIGNATURES, KEYS, RANDOM, ARGUMENTS };
static const size_t BYTES_EACH[ARGUMENTS] = {1, 32, 65, 64, FACTOR_BYTES};

// Reads the arguments up to `last`. Returns the number of signatures, or throws a RangeError and returns -1.
static int read_buffers(napi_env env, napi_callback_info info, void **buffers, int last, size_t count_max) {
  napi_value values[ARGUMENTS];
  size_t given = ARGUMENTS, count = 0, length = 0;
  napi_typedarray_type type;
  bool is_good = napi_get_cb_info(env, info, &given, values, NULL, NULL) == napi_ok;
  for (int i = 0; is_good && i <= last; i++) {
    is_good = napi_get_typedarray_info(env, values[i], &type, &length, &buffers[i], NULL, NULL) == napi_ok;
    if (i == VALID) count = length;
    is_good = is_good && type == napi_uint8_array && count <= count_max && length == count * BYTES_EACH[i];
  }
  if (is_good) return count;
  napi_throw_range_error(env, NULL, "the buffers hold different numbers of signatures, or too many");
  return -1;
}

static napi_value call_recover(napi_env env, napi_callback_info info) {
  void *at[ARGUMENTS];
  int count = read_buffers(env, info, at, KEYS, INT32_MAX / 65);
  for (int i = 0; i < count; i += RECOVER_MAX) {
    int part = count - i < RECOVER_MAX ? count - i : RECOVER_MAX;
    recover(&(Batch){part, at[DIGESTS] + 32 * i, at[SIGNATURES] + 65 * i, at[KEYS] + 64 * i, at[VALID] + i});
  }
  return NULL;
}

static napi_value call_verify_together(napi_env env, napi_callback_info info) {
  void *at[ARGUMENTS];
  int count = read_buffers(env, info, at, RANDOM, TOGETHER_MAX);
  if (count < 0) return NULL;
  Batch batch = {count, at[DIGESTS], at[SIGNATURES], at[KEYS], at[VALID]};
  napi_value result = NULL;
  napi_get_boolean(env, verify_together(&batch, at[RANDOM]), &result);
  return result;
}

NAPI_MODULE_INIT() {
  // A test compares it with the sources.
  __attribute__((used)) static const char digest[] = SOURCES_DIGEST;
  const napi_property_descriptor functions[] = {
      {.utf8name = "recover", .method = call_recover},
      {.utf8name = "verifyTogether", .method = call_verify_together},
  };
  if (is_supported) napi_define_properties(env, exports, 2, functions);
  else napi_throw_error(env, NULL, "the processor has no BMI2 and ADX instructions");
  return exports;
}
