"""run.py NAME PROGRAM SOURCE…: runs a target of libFuzzer, starting from the inputs of seeds.py. README.md has the settings."""

import os
import pathlib
import re
import subprocess
import sys
import tempfile

from seeds import SEEDS

OPTIONS = ["-malloc_limit_mb=64", "-timeout=120", "-keep_seed=1", "-print_funcs=0", "-print_final_stats=1"]
# Characters that readers of text tend to drop, or to take for a space or a line end.
SPECIAL_WORDS = [r"\x0d\x0a", r"\xef\xbb\xbf", "%EF%BB%BF", r"\xc2\xa0", r"\xe2\x80\xa8", r"\\u0000"]


def words_in(sources):
    """Returns the quoted words of the parsers. libFuzzer cannot learn them itself, because Qt compares them."""
    return sorted({word for source in sources for word in re.findall(r'"([\w:.@<!=-]{2,30})"', pathlib.Path(source).read_text("utf-8"), re.A)})


def run(program, seeds, words, extent):
    with tempfile.TemporaryDirectory() as folder:
        corpus, dictionary = pathlib.Path(folder, "corpus"), pathlib.Path(folder, "dictionary")
        corpus.mkdir()
        for number, seed in enumerate(seeds):
            (corpus / str(number)).write_bytes(seed)
        dictionary.write_text("".join(f'"{word}"\n' for word in words), "ascii")
        return subprocess.call([program, *extent, *OPTIONS, f"-dict={dictionary}", f"-artifact_prefix={program}-", corpus], stdin=subprocess.DEVNULL)


def main(name, program, *sources):
    groups = SEEDS[name]
    if minutes := os.environ.get("SB_TEST_FUZZ_MINUTES"):
        extent = [f"-max_total_time={60 * int(minutes) // len(groups)}", f"-seed={os.environ.get('SB_TEST_SEED', 0)}", "-print_coverage=1"]
    else:
        extent = [f"-runs={100_000 // len(groups)}", "-seed=1"]
    statuses = [run(program, group(), words_in(sources) + SPECIAL_WORDS, extent) for group in groups]
    return int(any(statuses))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
