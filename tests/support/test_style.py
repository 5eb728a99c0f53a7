#!/usr/bin/env python3
"""scripts/style.py finds long files, full folders, vague names, and references that no reader can open."""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

STYLE = Path(__file__).resolve().parents[2] / "scripts/style.py"
# The word takes the place of the braces, so that this file has no such reference.
OUTSIDE = [("contract", "// Body limit per route ({} B17)."),
           ("section", "/// Routes of projects (contract, {} 4)."),
           ("contract", "-- The states ({} 6.6)."),
           ("contract", "# Routes of projects, {} F"),
           ("section", "/// Routes of projects (contract,\n    /// {} 4)."),
           ("contract", "// The words of the {} and of the database."),
           ("contract", "// Sorted as the {} says."),
           ("section", "/// Keys of {} B3."),
           ("section", "// See {} 4.1."),
           ("Contract", "void rowsAreAsThe{}Says()")]
ACCEPTED = [("section", "// RFC 9112, {} 7.1: chunked bodies."),
            ("section", "// Chunked bodies (RFC 9112,\n// {} 7.1)."),
            ("section", "// The {} of the page that describes the program."),
            ("section", "name.{}(u'=', 0, 0)"),
            ("contract", '#include "shared/{}/routes.h"'),
            ("contract", "{}::pathOf(route)"),
            ("invariant", "// Agents get only their own jobs ({} S8).")]
BANNED_NAMES = {"cli/local.cpp": "const auto told = fetch();",
                "cli/member.h": "QTimer m_lookPause;",
                "cli/type.h": "struct HTTPAnswer;",
                "cli/macro.h": "#define SB_COMES_TO_SAY(text)",
                "cli/after_literals.cpp": """f(1'000, '"', R"x(")x", "\\"", said); // it's""",
                "cli/beside_allowed.cpp": "lookUpStory();",
                "cli/longer_than_released.cpp": "bool nobodyIsToldYet;",
                "cli/request_story.h": "",
                "resources/web/page.js": "const quote = /[`']/; tellTabs(`${quote}`);",
                "tests/e2e/test_page.py": "def test_a_reset_is_told(): pass"}
ACCEPTED_NAMES = {"cli/comments.cpp": "// told\n/* an\nanswer */",
                  "cli/literals.cpp": 'f(u"told \\" said"_s, uR"sql(SELECT "a",\n answer)sql"_s);',
                  "cli/other_words.cpp": "history, repository, storyboard, essay, lookup;",
                  "cli/standard_terms.cpp": "lookUpUser(), m_lookedUp, looksLikeJson(), typedAnswer;",
                  "cli/released.cpp": "comment.nobodyIsTold, NotificationEvent::Answered;",
                  "resources/web/texts.js": "show('told', `an answer ${ok ? `told` : `said`}`);",
                  "tests/e2e/test_texts.py": '"""The\nanswer."""\nlog.tell()  # told',
                  "sql/migrations/0035_looks_passed_on.sql": "SELECT told;"}


def files_of(examples):
    return {f"{number}.cpp": text.format(word) for number, (word, text) in enumerate(examples)}


class Style(unittest.TestCase):
    def assert_finds(self, files, expected):
        with tempfile.TemporaryDirectory() as folder:
            for name, text in files.items():
                Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
                Path(folder, name).write_text(text, encoding="utf-8")
            done = subprocess.run([sys.executable, STYLE], input="\n".join(files), cwd=folder, capture_output=True, text=True, check=False)
        self.assertEqual({line.split(":")[0] for line in done.stderr.splitlines()}, set(expected))
        self.assertEqual(done.returncode, 1 if expected else 0)
        return done.stderr

    def test_a_file_has_at_most_700_lines(self):
        self.assert_finds({"cli/fits.cpp": 700 * "\n", "cli/long.h": 701 * "\n"}, ["cli/long.h"])

    def test_a_folder_has_at_most_50_files(self):
        self.assert_finds({f"cli/{count}/{number}.h": "" for count in (50, 51) for number in range(count)}, ["cli/51"])

    def test_vague_file_names_are_flagged(self):
        self.assert_finds({"cli/text_utils.h": "", "cli/common/uncommon.h": ""}, ["cli/text_utils.h"])

    def test_a_query_with_arguments_is_not_the_range_of_a_loop(self):
        self.assert_finds({"server/leaks.cpp": "for (const Row &row :\n tx.query(list, {id}))",
                           "server/named.cpp": "for (const auto rows = tx.query(list, {id}); const Row &row : rows)",
                           "server/no_arguments.cpp": "for (const Row &row : tx.query(list)) {"}, ["server/leaks.cpp"])

    def test_identifiers_have_no_banned_word(self):
        self.assert_finds(BANNED_NAMES, BANNED_NAMES)
        self.assert_finds(ACCEPTED_NAMES, [])

    def test_banned_word_is_reported_with_line_and_replacement(self):
        findings = self.assert_finds({"cli/text.h": "\nQString harmlessLines();"}, ["cli/text.h"])
        self.assertEqual(findings, "cli/text.h:2: replace “harmless” in harmlessLines. Use terminalSafe\n")

    def test_references_to_documents_outside_repository_are_flagged(self):
        self.assert_finds(files_of(OUTSIDE), files_of(OUTSIDE))
        self.assert_finds(files_of(ACCEPTED), [])

    def test_only_old_migrations_are_exempt_from_reference_check(self):
        later = ["sql/migrations/0013_policy_names.sql", "sql/grants.sql", "server/app/route_table.cpp"]
        self.assert_finds(dict.fromkeys(["sql/migrations/0012_identity_lists.sql", *later], files_of(OUTSIDE)["0.cpp"]), later)


if __name__ == "__main__":
    unittest.main(verbosity=2)
