#!/usr/bin/env python3
"""sql/schema.sql has the schema that the migrations create, with the comment of each function and view. With --renew, this writes the file."""

import pathlib
import re
import sys
import unittest

from harness import SOURCE
from released_server import NEW, DatabaseTest

FILE = pathlib.Path(SOURCE, "sql/schema.sql")
HEADER = "-- The schema after all migrations, for reading. Do not edit it: add a migration, and run scripts/schema.\n\n"
RENEWS = "--renew" in sys.argv

# In a dump: a COMMENT ON, and the start of a definition.
COMMENT = re.compile(r"(?m)^COMMENT ON (?:FUNCTION|VIEW) (\w+).*? IS '((?:[^']|'')*)';\n\n?")
DEFINITION = re.compile(r"(?m)^CREATE (?:FUNCTION|VIEW) (\w+)")
# In a migration: a statement that creates, changes or renames a function or view. The group is the name afterwards.
CHANGE = re.compile(r"(?m)^(?:CREATE|CREATE OR REPLACE|ALTER) (?:FUNCTION|VIEW) (?:.* RENAME TO )?(\w+)")


def comments_in(dump):
    return {name: text.replace("''", "'") for name, text in COMMENT.findall(dump)}


def with_comments_above(dump):
    """Moves each COMMENT ON above its function or view, and adds the last migration that has changed the definition."""
    comments = comments_in(dump)
    migrations = {name: path.name for path in sorted(FILE.parent.glob("migrations/*.sql"))
                  for name in CHANGE.findall(path.read_text("utf-8"))}

    def commented(definition):
        lines = [*comments[definition[1]].splitlines(), f"Last changed in {migrations[definition[1]]}."]
        return "".join(f"-- {line}".rstrip() + "\n" for line in lines) + definition[0]

    return DEFINITION.sub(commented, COMMENT.sub("", dump))


def lines_above(schema):
    """Returns the comment above each function and view, by name."""
    return {name: lines for lines, name in re.findall(r"(?m)((?:^--.*\n)*)^CREATE (?:FUNCTION|VIEW) (\w+)", schema)}


class SchemaDump(DatabaseTest):
    def schema_of(self, database):
        text = re.sub(r"(?m)^(SET |SELECT pg_catalog).*\n", "", self.dump("--schema-only", database=database))
        # From version 18 on, PostgreSQL names each NOT NULL after its column, and prints the name once the column is renamed.
        text = re.sub(r"CONSTRAINT \w+ NOT NULL", "NOT NULL", text)
        return re.sub(r"\n\n+", "\n\n", text.replace("public.", "")).strip() + "\n"

    def reloaded(self, schema):
        """Returns the schema as this PostgreSQL prints it. Each version prints views and expressions in its own way."""
        database = self.create_database()
        database.sql("SET check_function_bodies = false;\n" + schema)
        return self.schema_of(database)

    def test_schema_file_is_current_and_documents_functions_and_views(self):
        self.migrate(NEW)
        dump = self.schema_of(self.database)
        self.assertCountEqual(DEFINITION.findall(dump), list(comments_in(dump)),
                              "Each function and view needs a name of its own, and a COMMENT ON in a migration. DROP removes the comment.")
        migrated = with_comments_above(dump)
        if RENEWS:
            FILE.write_text(HEADER + migrated, "utf-8")
        written = FILE.read_text("utf-8")
        advice = "sql/schema.sql is out of date. Run scripts/schema."
        self.assertEqual(self.reloaded(written).splitlines(), self.reloaded(migrated).splitlines(), advice)
        self.assertEqual(lines_above(written), lines_above(migrated), advice)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
