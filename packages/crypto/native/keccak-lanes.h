// The body of a function that computes keccak256 of `all` messages in the lanes of a `Vector`.
  enum { WIDTH = sizeof(Vector) / 8 };
  Vector state[STATE_WORDS] = {0}, block[RATE_WORDS] = {0}, continues = {0};
  Message messages[WIDTH] = {0};
  for (size_t left = all.count; left > 0;) {
    UNROLLED for (int i = 0; i < STATE_WORDS; i++) state[i] &= continues;
    for (int lane = 0; lane < WIDTH; lane++) {
      if (messages[lane].digest == nullptr && all.count > 0) messages[lane] = next_message(&all);
      if (messages[lane].digest == nullptr) continue;
      uint64_t words[RATE_WORDS];
      continues[lane] = next_block(&messages[lane], words) ? 0 : UINT64_MAX;
      for (int i = 0; i < RATE_WORDS; i++) block[i][lane] = words[i];
    }
    UNROLLED for (int i = 0; i < RATE_WORDS; i++) state[i] ^= block[i];
    PERMUTE(state)
    for (int lane = 0; lane < WIDTH; lane++) {
      if (messages[lane].digest == nullptr || continues[lane]) continue;
      for (int i = 0; i < DIGEST_WORDS; i++) memcpy(messages[lane].digest + 8 * i, &(uint64_t){state[i][lane]}, 8);
      messages[lane].digest = nullptr;
      left--;
    }
  }
