"""LibreOffice opens both reports. They have every row, and no text of a user becomes a formula."""

import json
import os
import subprocess
import unittest
import urllib.request
from xml.etree import ElementTree

import programs
from harness import BIN, DEADLINE_SECONDS, SOURCE

TABLE = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
TEXTS = ["=1+1", "+1+1", "-1+1", "@SUM(1)", "\t=1+1", "\r=1+1", '=HYPERLINK("#A1","x")', 'a",=1+1,"', "a;=1+1;", 'a;"=1+1";', "a\n=1+1", "a; =1+1;",
         " =1+1", "Größe"]
# More than a page has.
COPIES = 1100
# Comma; semicolon, as in Germany; and both with the tab.
SEPARATORS = ["44", "59", "44/59/9"]


class Spreadsheets(programs.ProgramTest):
    def opened(self, content, separators):
        """Returns the rows that LibreOffice reads, each as a list of cells."""
        with open(f"{self.folder}/report.csv", "wb") as file:
            file.write(content)
        # Double quotes, UTF-8, from line 1. The last options trim spaces and evaluate formulas.
        subprocess.run(["soffice", "--headless", f"--infilter=CSV:{separators},34,76,1,,0,false,true,false,false,true,0,true",
                        "--convert-to", "fods", "--outdir", self.folder, file.name],
                       env=self.home_of("auditor"), check=True, capture_output=True, timeout=300)
        rows = ElementTree.parse(f"{self.folder}/report.fods").iter(TABLE + "table-row")
        os.remove(f"{self.folder}/report.fods")
        return [list(row) for row in rows if "".join(row.itertext()).strip()]

    def formulas_in(self, rows):
        return [cell.get(TABLE + "formula") for row in rows for cell in row if cell.get(TABLE + "formula")]

    def post(self, path, body, **headers):
        call = urllib.request.Request(f"{self.url}/api/v1/{path}", json.dumps(body).encode(), {"Content-Type": "application/json", **headers})
        with urllib.request.urlopen(call, timeout=DEADLINE_SECONDS) as response:
            return json.load(response)

    def fill(self):
        self.start_server()
        self.log_in("admin")
        # sbctl refuses an unknown key with “=”, but the API takes such a key.
        token = self.post("auth/login", {part: self.people["developer"][part] for part in ("email", "password")})["token"]
        read = {"target_provider_type": "file", "target_secret_ref": "app/db", "target_keys": ["=1+1"]}
        for text in TEXTS:
            self.post("requests/read", {**read, "justification": text}, Authorization=f"Bearer {token}")
        with open(f"{self.folder}/ready.json", encoding="utf-8") as file:
            database = json.load(file)["database_url"]
        subprocess.run(["psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-d", database, "-c", f"""
            INSERT INTO access_requests SELECT (jsonb_populate_record(r, jsonb_build_object('id', md5(n::text)))).*
                FROM access_requests r, generate_series(1, {COPIES}) n WHERE r.justification = '=1+1';
            INSERT INTO users (email, display_name) SELECT '=' || n || '@example.org', '=1+1' FROM generate_series(1, {COPIES}) n;
            INSERT INTO user_roles (user_id, role_id) SELECT u.id, r.id FROM users u, roles r WHERE u.display_name = '=1+1' AND r.name = 'developer'
            """], check=True)

    def test_csv_reports_open_in_libreoffice_with_all_rows_and_no_formulas(self):
        subprocess.run([f"{SOURCE}/scripts/install-packages", "libreoffice-calc"], check=True)
        self.assertEqual(len(self.formulas_in(self.opened(b"a,=1+1\r\n", "44"))), 1, "LibreOffice must run formulas for this test")
        self.fill()
        for name, count in (("requests", len(TEXTS) + COPIES), ("access", len(self.people) + COPIES)):
            content = subprocess.run([f"{BIN}/sbctl", "report", name, "-o", "csv"], env=self.home_of("admin", SB_SERVER=self.url),
                                     capture_output=True, check=True).stdout
            for separators in SEPARATORS:
                with self.subTest(report=name, separators=separators):
                    rows = self.opened(content, separators)
                    self.assertEqual(self.formulas_in(rows), [])
                    # Without the comma, a spreadsheet finds no columns.
                    if "44" in separators:
                        self.assertEqual(len(rows), 1 + count)
                        self.assertEqual(name == "requests", any("Größe" in "".join(cell.itertext()) for row in rows for cell in row))


if __name__ == "__main__":
    unittest.main()
