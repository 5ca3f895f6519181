// keccak256 of eight messages at once.
#pragma once
#include "keccak.h"
#include "wide-field.h"

WIDE void hash_wide(Messages all) {
  typedef Lanes Vector;
#include "keccak-lanes.h"
}
