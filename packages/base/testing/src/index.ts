/** Use the paths `./simulator`, `./arbitraries` and `./compliance`. */
export {}
