// Comments refer only to pages that a reader can open: files of the repository, or published
// standards by their name. A rule is written where it applies.
#include "tests/architecture/source_tree.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

/// Migrations 0001 to 0012 have references. Databases store the checksum of each migration that
/// they applied, so these files can never change.
constexpr int lastExcusedMigration = 12;

bool isExcused(const QString &path)
{
    return path.startsWith("sql/0"_L1) &&
           QFileInfo(path).fileName().first(4).toInt() <= lastExcusedMigration;
}

/// Returns the references to a document that has no name: a contract, or a section with a number
/// that follows no RFC or standard. plantedReferenceIsFound_data has examples.
QStringList errorTextsOf(const QString &path, const QString &text)
{
    // A reference may continue in the next line, after the characters that begin a comment.
    static const QString gap = u"[\\s/*#-]+"_s;
    static const QString number = u"(?:[A-Z]\\d*|\\d+(?:\\.\\d+)*)\\b(?!\\()"_s;
    static const QRegularExpression reference(
        u"(?<standard>(?:RFC \\d+|\\bstandard),%1)?\\b[Ss]ections?%1%2"
        "|\\b[Cc]ontract,?%1(?:sections?%1)?%2"
        "|\\b(?:as|by|from|in|of|per|see|to)%1the%1contract\\b"
        "|[Tt]heContract\\w*"_s.arg(gap, number));
    QStringList faults;
    auto matches = reference.globalMatch(text);
    while (matches.hasNext()) {
        const auto match = matches.next();
        if (match.captured(u"standard"_s).isEmpty())
            faults.append(path + u": "_s + match.captured().simplified());
    }
    return faults;
}

} // namespace

class TestOutsideReferences : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void sourcesReferToNoOutsideDocument()
    {
        const QStringList paths = sourcePaths({u"shared"_s, u"server"_s, u"agent"_s, u"cli"_s,
                                               u"console"_s, u"sql"_s, u"tests"_s, u"benchmarks"_s,
                                               u"packaging"_s, u"scripts"_s, u"cmake"_s, u"docs"_s},
                                              {u"h"_s, u"cpp"_s, u"sql"_s, u"txt"_s, u"cmake"_s,
                                               u"py"_s, u"sh"_s, u"md"_s, u""_s}) +
                                  QStringList{u"CMakeLists.txt"_s, u"README.md"_s,
                                              u"CONTRIBUTING.md"_s, u"SECURITY.md"_s};
        QVERIFY(paths.size() > 1000);
        QStringList faults;
        for (const QString &path : paths) {
            if (!isExcused(path))
                faults += errorTextsOf(path, sourceText(path));
        }
        QVERIFY2(faults.isEmpty(),
                 qPrintable(u"write the rule itself instead of:\n"_s + faults.join(u'\n')));
    }

    void plantedReferenceIsFound_data()
    {
        QTest::addColumn<QString>("word");
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("isFault");
        // The word takes the place of %1, so that this file has no such reference.
        const auto row = [](const char *word, const char *text, bool isFault) {
            QTest::addRow("%s: %s", word, text)
                << QString::fromLatin1(word) << QString::fromLatin1(text) << isFault;
        };
        row("contract", "// Body limit per route (%1 B17).", true);
        row("section", "/// Routes of projects (contract, %1 4).", true);
        row("contract", "-- The states (%1 6.6).", true);
        row("contract", "# Routes of projects, %1 F", true);
        row("section", "/// Routes of projects (contract,\n    /// %1 4).", true);
        row("contract", "// The words of the %1 and of the database.", true);
        row("contract", "// Sorted as the %1 says.", true);
        row("section", "/// Keys of %1 B3.", true);
        row("section", "// See %1 4.1.", true);
        row("Contract", "void rowsAreAsThe%1Says()", true);
        row("section", "// RFC 9112, %1 7.1: chunked bodies.", false);
        row("section", "// Chunked bodies (RFC 9112,\n// %1 7.1).", false);
        row("section", "// The %1 of the page that describes the program.", false);
        row("section", "name.%1(u'=', 0, 0)", false);
        row("contract", "#include \"shared/%1/routes.h\"", false);
        row("contract", "%1::pathOf(route)", false);
        row("invariant", "// Agents get only their own jobs (%1 S8).", false);
    }

    void plantedReferenceIsFound()
    {
        QFETCH(QString, word);
        QFETCH(QString, text);
        QFETCH(bool, isFault);
        QCOMPARE(!errorTextsOf(u"x.cpp"_s, text.arg(word)).isEmpty(), isFault);
    }

    void onlyOldMigrationsAreExcused()
    {
        QVERIFY(isExcused(u"sql/0012_identity_lists.sql"_s));
        QVERIFY(!isExcused(u"sql/0013_policy_names.sql"_s));
        QVERIFY(!isExcused(u"sql/grants.sql"_s));
        QVERIFY(!isExcused(u"server/app/route_table.cpp"_s));
    }
};

QTEST_APPLESS_MAIN(TestOutsideReferences)
#include "tst_outside_references.moc"
