"""An SVG picture is well-formed XML whatever characters the run's name has."""

import json
import subprocess
import sys
from xml.etree import ElementTree


def main():
    odd = "".join(map(chr, [*range(0x20), 0x7F, 0x85, 0xFFFE, 0xFFFF]))
    scenario = json.dumps({"raftarium": 1, "name": f"{odd}My <run> 阈{odd}", "nodes": 3})
    svg = subprocess.run([sys.argv[1], "shot", "-", "--at", "50", "--out", "-"], input=scenario.encode(),
                         capture_output=True, check=True).stdout
    if "My <run> 阈" in "".join(ElementTree.fromstring(svg).itertext()):
        return 0
    print("the picture lacks the name")
    return 1


if __name__ == "__main__":
    sys.exit(main())
