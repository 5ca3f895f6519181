/* A PKCS#11 module in front of SoftHSM (the path REAL). It has the faults whose names are files in FOLDER. */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

typedef unsigned long U;
typedef U (*F)(U, U, U, U, U, U);
typedef struct { U type; char *value; U length; } Attribute;
#define HAS(name) (access(FOLDER "/" name, F_OK) == 0)
#define SENSITIVE 0x103

static struct list { U version; F at[68]; } real, own;

static U login(U a, U b, U c, U d, U e, U f) {
  FILE *log = fopen(FOLDER "/logins", "a");
  fputc('x', log);
  fclose(log);
  return HAS("locked") ? 0xa4 : real.at[18](a, b, c, d, e, f);
}
static U sign_init(U a, U b, U c, U d, U e, U f) {
  while (HAS("silent")) usleep(10000);
  if (HAS("crashing")) _exit(1);
  return HAS("locked") ? 0x101 : real.at[42](a, b, c, d, e, f);
}
static U generate(U a, U b, U c, U d, U e, U f, U g, U h) {
  return HAS("no-new-keys") ? 0x70 : ((U (*)(U, U, U, U, U, U, U, U))real.at[59])(a, b, c, d, e, f, g, h);
}
static U derive(U a, U b, U c, U template, U count, U f) {
  for (Attribute *one = (Attribute *)template; one < (Attribute *)template + count; one++)
    if (HAS("strict") && one->type == SENSITIVE && !*one->value) return 0xd1;
  return real.at[62](a, b, c, template, count, f);
}

U C_GetFunctionList(struct list **result) {
  struct list *list;
  ((U (*)(struct list **))dlsym(dlopen(REAL, RTLD_NOW), "C_GetFunctionList"))(&list);
  own = real = *list;
  own.at[18] = login, own.at[42] = sign_init, own.at[59] = (F)generate, own.at[62] = derive;
  *result = &own;
  return 0;
}
