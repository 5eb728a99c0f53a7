#!/usr/bin/env python3
"""join_tests.py NAME TEST.cpp…: writes NAME.cpp, which holds the tests, each in a namespace of its own name.

Headers are parsed once, and names of one test do not collide with names of another. NAME_classes.cpp has only the classes
with Q_OBJECT, for one fast run of moc.
"""
import pathlib
import re
import sys

from test_classes import classes_for_moc

name, *tests = sys.argv[1:]
include = re.compile(r'#include (?!"tst_\w+\.moc")([<"].*)')
headers, bodies, classes = {}, [], []
for test in map(pathlib.Path, tests):
    text = test.read_text(encoding='utf-8')
    lines = text.splitlines()
    headers.update(dict.fromkeys(found[1] for line in lines if (found := include.match(line))))
    # Replace the includes with empty lines, to preserve line numbers.
    body = '\n'.join('' if line.startswith('#include') else line for line in lines)
    bodies.append(f'namespace {test.stem} {{\n#line 1 "{test}"\n{body}\n}}\n')
    classes.append(f'namespace {test.stem} {{\n' + classes_for_moc(text) + '\n}\n')

pathlib.Path(f'{name}_classes.cpp').write_text(''.join(classes), encoding='utf-8')
pathlib.Path(f'{name}.cpp').write_text(
    ''.join(f'#include {header}\n' for header in headers)
    # Qt 6 doesn't need Q_DECLARE_METATYPE, and it can't be used inside a namespace.
    + '#undef Q_DECLARE_METATYPE\n#define Q_DECLARE_METATYPE(...)\n'
    # g++ warns about anonymous namespaces in headers, and the #line directives make the tests look like headers.
    + '#ifndef __clang__\n#pragma GCC diagnostic ignored "-Wsubobject-linkage"\n#endif\n'
    + ''.join(bodies)
    + f'#include "{pathlib.Path(name).name}.moc"\n',
    encoding='utf-8')
