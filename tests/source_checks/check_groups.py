#!/usr/bin/env python3
"""check_groups.py ROOT: checks that sources which would disturb each other are not compiled together (cmake/group_sources.py)."""

import pathlib
import subprocess
import sys
import tempfile

# Each source and the others that it may not share a group with.
SOURCES = {
    "helper": ("namespace {\nint twice(int x) { return 2 * x; }\n}\nint helper() { return twice(1); }\n", {"same_helper", "caller"}),
    "same_helper": ("namespace {\nint twice(int x) { return x + x; }\n}\nint same_helper() { return twice(2); }\n", {"helper", "caller"}),
    "caller": ('#include "public.h"\nint caller() { return 3; }\n', {"helper", "same_helper"}),
    "constant": ("constexpr int kSize = 3;\nint constant() { return kSize; }\n", {"local"}),
    "local": ("int local() {\n    const int kSize = 4;\n    return kSize;\n}\n", {"constant"}),
    "macro": ("#define twice 2\nint macro() { return twice; }\n", {"helper", "same_helper", "caller", "constant", "local", "variable"}),
    "variable": ("int variable(int twice) { return twice; }\n", {"macro"}),
}


def main(root):
    with tempfile.TemporaryDirectory() as folder:
        folder = pathlib.Path(folder)
        (folder / "public.h").write_text("int twice(long x);\n", encoding="utf-8")
        for name, (text, _) in SOURCES.items():
            (folder / f"{name}.cpp").write_text(text, encoding="utf-8")
        files = ";".join(str(folder / f"{name}.cpp") for name in SOURCES)
        subprocess.run([sys.executable, "-B", root / "cmake/group_sources.py", folder, folder / "groups", "1000"],
                       input=f"all;{files}\n", stdout=subprocess.DEVNULL, text=True, check=True)
        groups = [file.read_text(encoding="utf-8") for file in (folder / "groups").glob("*.cpp")]
        together = [{name for name in SOURCES if f"/{name}.cpp" in group} for group in groups]
    wrong = [f"{name} and {other} are compiled together" for group in together for name in group for other in SOURCES[name][1] & group]
    print("\n".join(wrong) or f"groups: {len(together)} of {len(SOURCES)} sources")
    return 1 if wrong or not together else 0


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1] if len(sys.argv) > 1 else ".").resolve()))
