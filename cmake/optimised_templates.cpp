// In C++20, libstdc++ makes each program instantiate std::string itself, so unoptimised code would call an unoptimised
// copy. The build type Develop links this optimised copy first (optimisation.cmake).
#include <string>
#include <string_view>
#include <vector>

#ifdef __GLIBCXX__
template class std::basic_string<char>;
template class std::basic_string_view<char>;
template class std::vector<std::string>;
template class std::vector<std::string_view>;
#endif
