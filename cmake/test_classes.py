#!/usr/bin/env python3
"""test_classes.py TEST.cpp OUTPUT.cpp: writes the classes with Q_OBJECT of a test, in a form that moc can read."""
import pathlib
import re
import sys


def classes_for_moc(text: str) -> str:
    """Returns the classes with Q_OBJECT. Raw strings are emptied, because moc would take their braces and quotes for code."""
    objects = [found for found in re.findall(r'^class \w+.*?^\};', text, re.M | re.S) if 'Q_OBJECT' in found]
    return re.sub(r'R"(\w*)\(.*?\)\1"', '""', '\n'.join(objects), flags=re.S)


if __name__ == '__main__':
    test, output = map(pathlib.Path, sys.argv[1:])
    output.write_text(classes_for_moc(test.read_text(encoding='utf-8')) + '\n', encoding='utf-8')
