/* A PKCS#11 module in front of SoftHSM (the path REAL): it has 100 more slots, and all its handles need 64 bits. */
#include <dlfcn.h>

typedef unsigned long U;
typedef U (*F)(U, U, U, U, U);
#define HIGH (1UL << 63)
#define MORE 100
/* A handle that has lost its low bits becomes an invalid one. */
#define IN(handle) ((handle) ^ HIGH)

static struct list { U version; F at[68]; } real, own;

static U slot_list(U present, U slots, U count, U d, U e) {
  U found[64], n = 64, *room = (U *)count;
  U code = real.at[4](present, (U)found, (U)&n, 0, 0);
  int fits = *room >= n + MORE;
  *room = n + MORE;
  if (code || !slots) return code;
  if (!fits) return 0x150;
  for (U i = 0; i < n + MORE; i++) ((U *)slots)[i] = i < MORE ? i : IN(found[i - MORE]);
  return 0;
}
static U open_session(U slot, U b, U c, U d, U handle) {
  U code = real.at[12](IN(slot), b, c, d, handle);
  *(U *)handle ^= HIGH;
  return code;
}
static U find(U session, U found, U max, U count, U e) {
  U code = real.at[27](IN(session), found, max, count, 0);
  for (U i = 0; i < *(U *)count; i++) ((U *)found)[i] ^= HIGH;
  return code;
}
static U attribute(U a, U key, U c, U d, U e) { return real.at[24](IN(a), IN(key), c, d, e); }
static U sign_init(U a, U b, U key, U d, U e) { return real.at[42](IN(a), b, IN(key), d, e); }
#define FIRST(n) static U f##n(U a, U b, U c, U d, U e) { return real.at[n](IN(a), b, c, d, e); }
FIRST(5) FIRST(6) FIRST(13) FIRST(18) FIRST(26) FIRST(28) FIRST(43)

U C_GetFunctionList(struct list **result) {
  struct list *list;
  ((U (*)(struct list **))dlsym(dlopen(REAL, RTLD_NOW), "C_GetFunctionList"))(&list);
  own = real = *list;
  own.at[4] = slot_list, own.at[12] = open_session, own.at[24] = attribute, own.at[27] = find, own.at[42] = sign_init;
  own.at[5] = f5, own.at[6] = f6, own.at[13] = f13, own.at[18] = f18, own.at[26] = f26, own.at[28] = f28, own.at[43] = f43;
  *result = &own;
  return 0;
}
