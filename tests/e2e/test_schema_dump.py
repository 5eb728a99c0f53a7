#!/usr/bin/python3
"""sql/schema.sql has the schema that the migrations create. With --renew, this writes the file."""

import re
import sys
import unittest

from released_server import NEW, SOURCE, DatabaseTest

FILE = f"{SOURCE}/sql/schema.sql"
HEADER = "-- The schema after all migrations, for reading. Do not edit it: add a migration, and run scripts/schema.\n\n"
RENEWS = "--renew" in sys.argv


class SchemaDump(DatabaseTest):
    def schema_of(self, database):
        text = re.sub(r"(?m)^(SET |SELECT pg_catalog).*\n", "", self.dump("--schema-only", database=database))
        return re.sub(r"\n\n+", "\n\n", text.replace("public.", "")).strip() + "\n"

    def reloaded(self, schema, prefix):
        """Returns the schema as this PostgreSQL prints it. Each version prints views and expressions in its own way."""
        database = self.create_database(prefix)
        self.sql("SET check_function_bodies = false;\n" + schema, database)
        return self.schema_of(database)

    def test_the_file_is_current(self):
        self.migrate(NEW)
        migrated = self.schema_of(self.database)
        if RENEWS:
            with open(FILE, "w", encoding="utf-8") as file:
                file.write(HEADER + migrated)
        with open(FILE, encoding="utf-8") as file:
            self.assertEqual(self.reloaded(file.read(), "written").splitlines(), self.reloaded(migrated, "migrated").splitlines(),
                             "sql/schema.sql is out of date. Run scripts/schema.")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
