// A program that is linked with -Oz gets versions of these functions that handle one byte at a time, which makes a
// search with large states four times slower. With -mbulk-memory, each of them is one instruction of WebAssembly.
#include <cstddef>

extern "C" {

void* memcpy(void* to, const void* from, std::size_t size) {
    return __builtin_memcpy(to, from, size);
}

void* memmove(void* to, const void* from, std::size_t size) {
    return __builtin_memmove(to, from, size);
}

void* memset(void* to, int byte, std::size_t size) {
    return __builtin_memset(to, byte, size);
}

} // extern "C"
