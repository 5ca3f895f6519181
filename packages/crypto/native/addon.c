// The Node-API functions of the x64 engine. They receive no secret keys and allocate nothing.
// This file checks all lengths. No content of a buffer can cause an access outside of the buffers.
#include <node_api.h>

#include "point-sums.h"
#include "processor.h"
#include "recover.h"
#include "sm2.h"
#include "sm3.h"
#include "together.h"
#include "wide-buckets.h"
#include "wide-keccak.h"
#include "wide-recover.h"

static bool is_supported, are_hashes_supported, is_wide_supported;

// The loader calls it once per process.
__attribute__((constructor)) static void prepare(void) {
  is_supported = can_run_engine();
  are_hashes_supported = can_run_hashes();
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
  bool is_good = napi_get_cb_info(env, info, &given, values, nullptr, nullptr) == napi_ok;
  for (int i = 0; is_good && i <= last; i++) {
    is_good = napi_get_typedarray_info(env, values[i], &type, &length, &buffers[i], nullptr, nullptr) == napi_ok;
    if (i == VALID) count = length;
    is_good = is_good && type == napi_uint8_array && count <= count_max && length == count * BYTES_EACH[i];
  }
  if (is_good) return count;
  napi_throw_range_error(env, nullptr, "the buffers hold different numbers of signatures, or too many");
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
  return nullptr;
}

// Returns the number of signatures that needed the complete formulas. Without it, tests could not tell lanes that
// work from lanes that are always repeated.
static napi_value call_wide(napi_env env, napi_callback_info info, int run(const Batch *)) {
  void *at[ARGUMENTS];
  int count = read_buffers(env, info, at, KEYS, COUNT_MAX), without_lane = 0;
  if (count < 0) return nullptr;
  for (int i = 0; i < count; i += WIDE_MAX) {
    Batch part = part_of(at, i, least(count - i, WIDE_MAX));
    without_lane += run(&part);
  }
  napi_value result = nullptr;
  napi_create_int32(env, without_lane, &result);
  return result;
}

static napi_value call_recover_wide(napi_env env, napi_callback_info info) { return call_wide(env, info, recover_wide); }
static napi_value call_verify_wide(napi_env env, napi_callback_info info) { return call_wide(env, info, verify_wide); }

static napi_value call_verify_together(napi_env env, napi_callback_info info) {
  void *at[ARGUMENTS];
  int count = read_buffers(env, info, at, RANDOM, TOGETHER_MAX);
  if (count < 0) return nullptr;
  Batch batch = part_of(at, 0, count);
  napi_value result = nullptr;
  napi_get_boolean(env, verify_together(&batch, at[RANDOM]), &result);
  return result;
}

// Returns whether the arguments are arrays of these types. Writes their places and lengths.
static bool read_arrays(napi_env env, napi_callback_info info, int count, const napi_typedarray_type *types, void **at,
                        size_t *length) {
  napi_value values[ARGUMENTS];
  size_t given = ARGUMENTS;
  napi_typedarray_type type;
  bool is_good = napi_get_cb_info(env, info, &given, values, nullptr, nullptr) == napi_ok;
  for (int i = 0; is_good && i < count; i++) {
    is_good = napi_get_typedarray_info(env, values[i], &type, &length[i], &at[i], nullptr, nullptr) == napi_ok;
    is_good = is_good && type == types[i];
  }
  return is_good;
}

// The arguments are the messages, their lengths, and room for their digests.
static napi_value call_hash(napi_env env, napi_callback_info info, void hash(Messages)) {
  static const napi_typedarray_type TYPES[3] = {napi_uint8_array, napi_uint32_array, napi_uint8_array};
  void *at[3];
  size_t length[3];
  bool is_good = read_arrays(env, info, 3, TYPES, at, length) && length[2] == DIGEST_BYTES * length[1];
  if (is_good) hash((Messages){at[0], length[0], at[1], length[1], at[2]});
  else napi_throw_range_error(env, nullptr, "the buffers hold different numbers of messages");
  return nullptr;
}

// One message has no use for lanes.
static void keccak_all(Messages all) {
  if (all.count == 1) keccak_one(next_message(&all));
  else keccak_four(all);
}

static void keccak_all_wide(Messages all) {
  if (all.count == 1) keccak_one(next_message(&all));
  else hash_wide(all);
}

static napi_value call_keccak(napi_env env, napi_callback_info info) { return call_hash(env, info, keccak_all); }
static napi_value call_sm3(napi_env env, napi_callback_info info) { return call_hash(env, info, sm3_all); }
static napi_value call_hash_wide(napi_env env, napi_callback_info info) { return call_hash(env, info, keccak_all_wide); }

// The arguments are room for results, the digests e, the signatures with their keys, and the memory for tables.
static napi_value call_verify_sm2(napi_env env, napi_callback_info info) {
  static const napi_typedarray_type TYPES[4] = {napi_uint8_array, napi_uint8_array, napi_uint8_array, napi_biguint64_array};
  void *at[4];
  size_t length[4];
  bool is_good = read_arrays(env, info, 4, TYPES, at, length) && length[DIGESTS] == 32 * length[VALID] &&
                 length[SIGNATURES] == 128 * length[VALID] && 8 * length[3] == SM2_TABLES_BYTES;
  if (is_good) sm2_verify(at[3], length[VALID], at[DIGESTS], at[SIGNATURES], at[VALID]);
  else napi_throw_range_error(env, nullptr, "the buffers hold different numbers of signatures");
  return nullptr;
}

// The arguments are slots and their points. For a sum, which has `add`, they are slots, their factors, and room for the result.
static napi_value call_with_slots(napi_env env, napi_callback_info info, AddTables add) {
  static const napi_typedarray_type TYPES[3] = {napi_biguint64_array, napi_uint8_array, napi_uint8_array};
  void *at[3];
  size_t length[3] = {0};
  bool is_sum = add != nullptr;
  bool is_good = read_arrays(env, info, is_sum ? 3 : 2, TYPES, at, length);
  size_t count = 8 * length[0] / sizeof(Slot);
  is_good = is_good && count <= SLOTS_MAX && length[1] == count * (is_sum ? 32 : POINT_BYTES);
  napi_value result = nullptr;
  if (is_good && !is_sum) napi_get_boolean(env, read_points(at[0], at[1], count), &result);
  else if (is_good && length[2] == POINT_BYTES) napi_get_boolean(env, sum_points(at[2], at[0], at[1], count, add), &result);
  else napi_throw_range_error(env, nullptr, "the buffers hold different numbers of points, or too many");
  return result;
}

static napi_value call_read_points(napi_env env, napi_callback_info info) { return call_with_slots(env, info, nullptr); }
static napi_value call_sum_points(napi_env env, napi_callback_info info) { return call_with_slots(env, info, add_tables); }
static napi_value call_sum_wide(napi_env env, napi_callback_info info) { return call_with_slots(env, info, add_tables_wide); }

NAPI_MODULE_INIT() {
  // A test compares it with the sources.
  __attribute__((used)) static const char digest[] = SOURCES_DIGEST;
  napi_value tables_bytes = nullptr, slot_bytes = nullptr;
  napi_create_uint32(env, sizeof(Slot), &slot_bytes);
  napi_create_uint32(env, SM2_TABLES_BYTES, &tables_bytes);
  const napi_property_descriptor functions[] = {
      {.utf8name = "recover", .method = call_recover},
      {.utf8name = "verifyTogether", .method = call_verify_together},
      {.utf8name = "verifySm2", .method = call_verify_sm2},
      {.utf8name = "sm2TablesBytes", .value = tables_bytes},
      {.utf8name = "readPoints", .method = call_read_points},
      {.utf8name = "sumPoints", .method = call_sum_points},
      {.utf8name = "slotBytes", .value = slot_bytes},
      {.utf8name = "keccak256", .method = call_keccak},
      {.utf8name = "sm3", .method = call_sm3},
      {.utf8name = "recoverWide", .method = call_recover_wide},
      {.utf8name = "verifyWide", .method = call_verify_wide},
      {.utf8name = "hashWide", .method = call_hash_wide},
      {.utf8name = "sumPointsWide", .method = call_sum_wide},
  };
  if (is_supported) napi_define_properties(env, exports, is_wide_supported ? 13 : are_hashes_supported ? 9 : 7, functions);
  else napi_throw_error(env, nullptr, "the processor has no BMI2 and ADX instructions");
  return exports;
}
