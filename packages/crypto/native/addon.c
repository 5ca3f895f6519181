// The Node-API functions of the x64 engine. They only process public data and allocate nothing.
// This file checks all lengths. No content of a buffer can cause an access outside of the buffers.
#include <node_api.h>

#include "processor.h"
#include "recover.h"
#include "together.h"
#include "wide-keccak.h"
#include "wide-recover.h"

static bool is_supported, is_wide_supported;

// The loader calls it once per process.
__attribute__((constructor)) static void prepare(void) {
  is_supported = can_run_engine();
  is_wide_supported = can_run_wide();
  if (is_supported) prepare_generator();
  if (is_wide_supported) prepare_generator_multiples();
}

#define COUNT_MAX (INT32_MAX / 65)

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

static Batch part_of(void **at, int from, int count) {
  return (Batch){count, at[DIGESTS] + 32 * from, at[SIGNATURES] + 65 * from, at[KEYS] + 64 * from, at[VALID] + from};
}

static napi_value call_recover(napi_env env, napi_callback_info info) {
  void *at[ARGUMENTS];
  int count = read_buffers(env, info, at, KEYS, COUNT_MAX);
  for (int i = 0; i < count; i += RECOVER_MAX) {
    Batch part = part_of(at, i, least(count - i, RECOVER_MAX));
    recover(&part);
  }
  return NULL;
}

// Returns the number of signatures that needed the complete formulas. Without it, tests could not tell lanes that
// work from lanes that are always repeated.
static napi_value call_wide(napi_env env, napi_callback_info info, int run(const Batch *)) {
  void *at[ARGUMENTS];
  int count = read_buffers(env, info, at, KEYS, COUNT_MAX), without_lane = 0;
  if (count < 0) return NULL;
  for (int i = 0; i < count; i += WIDE_MAX) {
    Batch part = part_of(at, i, least(count - i, WIDE_MAX));
    without_lane += run(&part);
  }
  napi_value result = NULL;
  napi_create_int32(env, without_lane, &result);
  return result;
}

static napi_value call_recover_wide(napi_env env, napi_callback_info info) { return call_wide(env, info, recover_wide); }
static napi_value call_verify_wide(napi_env env, napi_callback_info info) { return call_wide(env, info, verify_wide); }

static napi_value call_verify_together(napi_env env, napi_callback_info info) {
  void *at[ARGUMENTS];
  int count = read_buffers(env, info, at, RANDOM, TOGETHER_MAX);
  if (count < 0) return NULL;
  Batch batch = part_of(at, 0, count);
  napi_value result = NULL;
  napi_get_boolean(env, verify_together(&batch, at[RANDOM]), &result);
  return result;
}

// The arguments are the messages, their lengths, and room for their digests.
static napi_value call_hash_wide(napi_env env, napi_callback_info info) {
  static const napi_typedarray_type TYPES[3] = {napi_uint8_array, napi_uint32_array, napi_uint8_array};
  napi_value values[3];
  void *at[3];
  size_t given = 3, length[3];
  napi_typedarray_type type;
  bool is_good = napi_get_cb_info(env, info, &given, values, NULL, NULL) == napi_ok;
  for (int i = 0; is_good && i < 3; i++) {
    is_good = napi_get_typedarray_info(env, values[i], &type, &length[i], &at[i], NULL, NULL) == napi_ok;
    is_good = is_good && type == TYPES[i];
  }
  if (is_good && length[2] == 32 * length[1]) hash_wide((Messages){at[0], length[0], at[1], length[1], at[2]});
  else napi_throw_range_error(env, NULL, "the buffers hold different numbers of messages");
  return NULL;
}

NAPI_MODULE_INIT() {
  // A test compares it with the sources.
  __attribute__((used)) static const char digest[] = SOURCES_DIGEST;
  const napi_property_descriptor functions[] = {
      {.utf8name = "recover", .method = call_recover},
      {.utf8name = "verifyTogether", .method = call_verify_together},
      {.utf8name = "recoverWide", .method = call_recover_wide},
      {.utf8name = "verifyWide", .method = call_verify_wide},
      {.utf8name = "hashWide", .method = call_hash_wide},
  };
  if (is_supported) napi_define_properties(env, exports, is_wide_supported ? 5 : 2, functions);
  else napi_throw_error(env, NULL, "the processor has no BMI2 and ADX instructions");
  return exports;
}
