// This file compiles only if the library still has every header and name in released/names.inc, with the same type.
// If it fails, restore the name or add a deprecated forwarder (docs/library.md).
#include <cstddef>
#include <type_traits>

// Stands for any argument of the type. It is never called.
template <class Type>
Type value();

template <class Struct, class... Fields>
concept InitializableFrom = requires {
    Struct{value<Fields>()...};
};

template <class Class, class Signature>
using MethodPointer = Signature Class::*;

constexpr std::size_t round_up(std::size_t offset, std::size_t alignment) {
    return (offset + alignment - 1) / alignment * alignment;
}

// NOLINTBEGIN(bugprone-macro-parentheses): the arguments are names and types

// Types.
#define TYPE(name) static_assert(std::is_class_v<name>);
#define ALIAS(name, ...) static_assert(std::is_same_v<name, __VA_ARGS__>);
#define ENUMERATOR(name, number) static_assert(static_cast<long long>(name) == (number));

// Constants. A table has only the type of its elements, because it grows with its enum.
#define CONSTANT(name, ...) static_assert(std::is_same_v<decltype(name), __VA_ARGS__>);
#define TABLE(name, ...) static_assert(std::is_same_v<decltype(name)::value_type, __VA_ARGS__>);

// Fields. A program may initialize an aggregate by position, so it can gain fields only at its end.
#define FIELD(owner, name, ...) static_assert(std::is_same_v<decltype(owner::name), __VA_ARGS__>);
#define NEXT_FIELD(owner, previous, name, ...) \
    FIELD(owner, name, __VA_ARGS__)            \
    static_assert(offsetof(owner, name) ==     \
                  round_up(offsetof(owner, previous) + sizeof(owner::previous), alignof(__VA_ARGS__)));
#define AGGREGATE(...) static_assert(InitializableFrom<__VA_ARGS__>);

// Functions. CALL is for default arguments, friends and deduced results; it only requires that the call compiles.
#define CALL(...) static_assert(std::is_void_v<std::void_t<decltype(__VA_ARGS__)>>);
#define FUNCTION(name, ...) CALL(static_cast<std::add_pointer_t<__VA_ARGS__>>(&name))
#define METHOD(owner, name, ...) CALL(static_cast<MethodPointer<owner, __VA_ARGS__>>(&owner::name))
#define CONSTRUCTOR(...) static_assert(std::is_constructible_v<__VA_ARGS__>);
#define CONVERSION(...) static_assert(std::is_convertible_v<__VA_ARGS__>);

// Templates and concepts have no single type, so a using-declaration checks only that their names exist.
#define CONCATENATE(left, right) left##right
#define PROBE_FOR(line) CONCATENATE(Probe, line)
#define NAME(name)    \
    namespace probe { \
    using ::name;     \
    }
#define MEMBER_NAME(owner, name)         \
    struct PROBE_FOR(__LINE__) : owner { \
        using owner::name;               \
    };

// NOLINTEND(bugprone-macro-parentheses)

#include "released/names.inc"
