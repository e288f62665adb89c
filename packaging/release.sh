#!/usr/bin/env bash
# release.sh: collects the files of a release in release/, and uses those that no test has unpacked yet. `./dev release`
# builds and tests the programs first, and then calls it on a virtual display.
set -euo pipefail
export LC_ALL=C.UTF-8
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
out=$root/release
version=$("$root/build-release/raftarium" --version | cut -d ' ' -f 2)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

fail() { echo "release: $*" >&2; exit 1; }

# The installed program with the two libraries that a desktop may lack.
pack_linux() {
    local name
    name=raftarium-$version-linux-$(uname -m)
    local folder=$work/$name glfw=$root/build-glfw
    cmake -S "$root/third_party/glfw" -B "$glfw" -G Ninja -DCMAKE_BUILD_TYPE=Release -DBUILD_SHARED_LIBS=ON
    cmake --build "$glfw"
    cmake --install "$root/build-release" --prefix "$folder" --strip
    mkdir -p "$folder/lib/raftarium"
    cp -L "$glfw/glfw/src/libglfw.so.3" "$(clang -print-file-name=libpng16.so.16)" "$folder/lib/raftarium"
    {
        printf '\n\n======== GLFW ========\n\n' && cat "$glfw/LICENSE.md"
        printf '\n\n======== libpng ========\n\n' && cat /usr/share/doc/libpng-dev/copyright
    } >>"$folder/share/doc/raftarium/licences.txt"
    cmake -DFILE="$folder/share/doc/raftarium/licences.txt" -P "$root/third_party/licences.cmake"
    ln -s bin/raftarium "$folder/raftarium"
    cp "$root/packaging/README.txt" "$folder"
    tar -C "$work" --owner=0 --group=0 -czf "$out/$name.tar.gz" "$name"
    cp "$folder/share/doc/raftarium/licences.txt" "$out/licences-linux.txt"
}

try_linux() {
    local folder="$work/a 文件夹" needed
    mkdir "$folder"
    tar -C "$folder" --strip-components=1 -xzf "$out"/*-linux-*.tar.gz
    needed=$(ldd "$folder/bin/raftarium" | grep -vF "$folder" | grep -vE 'vdso|ld-linux|lib(c|m|z|stdc\+\+|gcc_s)\.so' || true)
    [[ -z $needed ]] || fail "the Linux archive needs more than it says: $needed"
    diff -r -x raftarium.html "$root/assets" "$folder/share/raftarium" # without them, the program would find those of the source
    cmp "$root/build-web/raftarium.html" "$folder/share/raftarium/raftarium.html"
    HOME=$folder "$folder/raftarium" --picture "$folder/window.png"
    [[ -s $folder/window.png ]] || fail "the program of the Linux archive opened no window"
}

pack_page() {
    local name=raftarium-$version-page
    cp -r "$root/build-web" "$work/$name"
    cp "$work/$name/raftarium.html" "$out/raftarium-$version.html"
    rm -f "$work/$name"/raftarium.html.*
    cp "$root/LICENSE" "$work/$name/LICENSE.txt"
    (cd "$work" && cmake -E tar cf "$out/$name.zip" --format=zip "$name")
    cp "$root/build-web/licences.txt" "$out/licences-page.txt"
}

try_page() {
    mkdir "$work/unpacked"
    (cd "$work/unpacked" && cmake -E tar xf "$out"/*-page.zip)
    cmp "$out"/*.html "$work/unpacked/raftarium-$version-page/raftarium.html"
    if [[ -n ${RAFTARIUM_ADDRESS:-} ]]; then
        grep -q 'og:image' "$work"/unpacked/*/index.html || fail "the page names no preview picture"
    fi
    for test in "dropped homework" "one file from the disk"; do
        /usr/bin/python3 "$root/tests/web/page_test.py" "$work/unpacked/raftarium-$version-page" "$test" | tee "$work/page.log"
        grep -q '^passed' "$work/page.log"
    done
}

# try_programs NAME CMAKE_OPTION…: builds the library's examples and tests as another project, and runs them.
try_programs() {
    cmake -S "$root/tests/library" -B "$work/$1" -G Ninja "${@:2}"
    cmake --build "$work/$1"
    ctest --test-dir "$work/$1" --output-on-failure --no-tests=error
}

# It is installed as on a machine without nlohmann-json; a copy of Debian's headers stands in for the download.
try_library() {
    local json=$root/build-library/json no_json=-DCMAKE_DISABLE_FIND_PACKAGE_nlohmann_json=ON
    mkdir -p "$json/include" && cp -a /usr/include/nlohmann "$json/include"
    cmake -S "$root" -B "$root/build-library" -G Ninja -DRAFTARIUM_LIBRARY_ONLY=ON -DCMAKE_CXX_COMPILER=clang++ \
        "$no_json" -DFETCHCONTENT_SOURCE_DIR_RAFTARIUM_JSON="$json"
    cmake --build "$root/build-library"
    cmake --install "$root/build-library" --prefix "$work/installed" >/dev/null
    [[ -f $work/installed/include/raftarium/nlohmann/json.hpp ]] || fail "the installed library lacks the JSON headers"
    try_programs found -DCMAKE_PREFIX_PATH="$work/installed" -DCMAKE_CXX_COMPILER=clang++ "$no_json"
    try_programs fetched -DRAFTARIUM_GIT="file://$root" -DRAFTARIUM_TAG="$(git -C "$root" rev-parse HEAD)" -DCMAKE_CXX_COMPILER=g++
}

rm -rf "$out" && mkdir "$out"
pack_linux
try_linux
pack_page
try_page
cp "$root"/build/raftarium_*.deb "$root"/build-windows/raftarium-*.zip "$out"
cp "$root/build-windows/packaging/windows/licences.txt" "$out/licences-windows.txt"
cp "$root/LICENSE" "$out/LICENSE.txt"
if grep -F /usr/share/ "$out"/licences-*.txt; then fail "a licence text cites a file that it does not contain"; fi
try_library
(cd "$out" && sha256sum -- * >"$work/SHA256SUMS" && mv "$work/SHA256SUMS" .)
