"""run.py NAME PROGRAM SOURCE…: runs a target of libFuzzer, starting from the inputs of seeds.py. README.md has the settings."""

import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile

from growth import enlarge
from seeds import SEEDS

OPTIONS = ["-malloc_limit_mb=64", "-timeout=120", "-keep_seed=1", "-print_funcs=0", "-print_final_stats=1"]
# Characters that readers of text tend to drop, or to take for a space or a line end.
SPECIAL_WORDS = [r"\x0d\x0a", r"\xef\xbb\xbf", "%EF%BB%BF", r"\xc2\xa0", r"\xe2\x80\xa8", r"\\u0000"]


def words_in(sources):
    """Returns the quoted words of the parsers. libFuzzer cannot learn them itself, because Qt compares them."""
    return sorted({word for source in sources for word in re.findall(r'"([\w:.@<!=-]{2,30})"', pathlib.Path(source).read_text("utf-8"), re.A)})


def write_inputs(folder, inputs):
    folder.mkdir()
    for number, data in enumerate(inputs):
        (folder / str(number)).write_bytes(data)
    return folder


def run(program, seeds, words, extent, enlargements, rng):
    def fuzz(*arguments):
        return subprocess.call([program, *OPTIONS, f"-artifact_prefix={program}-", *arguments], stdin=subprocess.DEVNULL)

    with tempfile.TemporaryDirectory() as temporary:
        folder = pathlib.Path(temporary)
        corpus, dictionary = write_inputs(folder / "corpus", seeds), folder / "dictionary"
        dictionary.write_text("".join(f'"{word}"\n' for word in words), "ascii")
        if status := fuzz(*extent, f"-dict={dictionary}", corpus):
            return status
        # Most of the inputs that libFuzzer has kept are malformed, so half of the large ones start from a seed.
        kept = [path.read_bytes() for path in sorted(corpus.iterdir())]
        large = (enlarge(rng.choice(rng.choice([seeds, kept])), rng) for _ in range(enlargements))
        return fuzz("-runs=0", write_inputs(folder / "large", large))


def main(name, program, *sources):
    groups = SEEDS[name]
    if minutes := os.environ.get("SB_TEST_FUZZ_MINUTES"):
        seed, enlargements = int(os.environ.get("SB_TEST_SEED", 0)), 1000 * int(minutes)
        extent = [f"-max_total_time={60 * int(minutes) // len(groups)}", "-print_coverage=1"]
    else:
        seed, enlargements = 1, 1000
        extent = [f"-runs={100_000 // len(groups)}"]
    # As in libFuzzer, the seed 0 means a random one.
    rng = random.Random(seed or None)
    words = words_in(sources) + SPECIAL_WORDS
    statuses = [run(program, group(), words, [*extent, f"-seed={seed}"], enlargements // len(groups), rng) for group in groups]
    return int(any(statuses))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
