"""Checks that no text in any request costs much more CPU time than plain letters of the same length. See README.md."""

import sys

from sweep import Sweep, run_sweep
from text_fields import text_fields

MAX_RATIO = 8
# Each has a long run that a pattern may rescan from every position, or that normalization must sort. The arguments are sizes in bytes.
SHAPES = {
    "colons": lambda size: ":" * (size - 1) + "]",
    "combining marks": lambda size: "\u0301" * (size // 4) + "\u0316" * (size // 4),
    "spaces": lambda size: " " * (size - 1) + "a",
    "stars": lambda size: "*" * (size - 1) + "a",
}


class TextSweep(Sweep):
    def sweep(self, operation, request, reads_body):
        for field in text_fields(self.description, operation, request):
            if self.is_new(field.name, field.is_sent):
                self.check(field, request, reads_body)

    def check(self, field, valid, reads_body):
        def measure(request):
            return self.measure_and_revert(field.name, request, reads_body)

        def is_slow(request, plain):
            cost = measure(request)
            # A text that gets further than letters may cost as much as the valid call does.
            return cost.seconds > MAX_RATIO * plain.seconds and (cost.status == plain.status or cost.seconds > MAX_RATIO * measure(valid).seconds)

        letters = field.build("a" * field.size)
        baseline = measure(letters)
        for name, shape in SHAPES.items():
            request = field.build(shape(field.size))
            # Background work can inflate one measurement, so a slow text must stay slow.
            if is_slow(request, baseline) and all(is_slow(request, measure(letters)) for _ in range(3)):
                self.fail(f"{field.name}: {name} cost more than {MAX_RATIO} times as much as letters.")


if __name__ == "__main__":
    run_sweep(TextSweep, sys.argv[1:])
