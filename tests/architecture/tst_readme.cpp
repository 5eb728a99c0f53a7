// Links and paths in the documentation exist, and CI runs the command from the README.
#include "tests/architecture/source_tree.h"

#include <utility>

#include <QDir>
#include <QDirIterator>
#include <QFileInfo>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

bool exists(const QString &path)
{
    return QFileInfo::exists(sourceRoot() + u'/' + path);
}

QStringList captures(const QString &text, const QString &pattern)
{
    QStringList all;
    auto matches =
        QRegularExpression(pattern, QRegularExpression::MultilineOption).globalMatch(text);
    while (matches.hasNext())
        all.append(matches.next().captured(1));
    return all;
}

/// Returns the anchors that GitHub gives to the headings of a page.
QStringList anchorsOf(const QString &page)
{
    static const QRegularExpression punctuation(u"[^\\w -]"_s);
    QStringList anchors;
    for (const QString &heading : captures(sourceText(page), u"^#+ (.+)$"_s))
        anchors.append(heading.toLower().remove(punctuation).replace(u' ', u'-'));
    return anchors;
}

/// Returns the pages in docs/ and its folders, relative to docs/.
QStringList manualPages()
{
    const QDir docs(sourceRoot() + u"/docs"_s);
    QStringList pages;
    for (QDirIterator files(docs.path(), {u"*.md"_s}, QDir::Files, QDirIterator::Subdirectories);
         files.hasNext();)
        pages.append(docs.relativeFilePath(files.next()));
    pages.sort();
    return pages;
}

/// The pages for those who change the code.
QStringList guides()
{
    QStringList pages{u"CONTRIBUTING.md"_s};
    for (const char *folder : {"agent", "cli", "console", "packaging", "resources/web", "server",
                               "shared", "sql", "tests"})
        pages.append(QLatin1StringView(folder) + u"/README.md"_s);
    return pages;
}

} // namespace

class TestReadme : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void relativeLinksPointToExistingFiles_data()
    {
        QTest::addColumn<QString>("page");
        for (const QString &page :
             guides() + QStringList{u"README.md"_s, u"SECURITY.md"_s, u"CHANGELOG.md"_s,
                                    u"benchmarks/README.md"_s, u"tests/company/README.md"_s})
            QTest::newRow(qPrintable(page)) << page;
        for (const QString &page : manualPages())
            QTest::newRow(qPrintable(u"docs/"_s + page)) << u"docs/"_s + page;
    }

    void relativeLinksPointToExistingFiles()
    {
        QFETCH(QString, page);
        const QString folder = QFileInfo(page).path();
        for (const QString &link : captures(sourceText(page), u"(?<!&)\\]\\(([^)#]+)"_s)) {
            if (!link.contains("://"_L1))
                QVERIFY2(exists(folder + u'/' + link), qPrintable(page + u" → "_s + link));
        }
    }

    void anchorLinksPointToExistingHeadings_data() { relativeLinksPointToExistingFiles_data(); }

    void anchorLinksPointToExistingHeadings()
    {
        QFETCH(QString, page);
        for (const QString &link : captures(sourceText(page), u"\\]\\(([^):#]*#[^)]+)\\)"_s)) {
            const QString file = link.section(u'#', 0, 0);
            const QString target = file.isEmpty() ? page : QFileInfo(page).path() + u'/' + file;
            QVERIFY2(anchorsOf(target).contains(link.section(u'#', 1)), qPrintable(link));
        }
    }

    void mentionedSourcePathsExist_data()
    {
        QTest::addColumn<QString>("page");
        for (const QString &page : guides())
            QTest::newRow(qPrintable(page)) << page;
        QTest::newRow("docs/architecture.md") << u"docs/architecture.md"_s;
    }

    /// Paths in code style must name an existing file or folder, with or without the suffix .h or
    /// .cpp.
    void mentionedSourcePathsExist()
    {
        QFETCH(QString, page);
        const QStringList roots{u"shared"_s,  u"server"_s,    u"agent"_s,      u"cli"_s,
                                u"console"_s, u"sql"_s,       u"benchmarks"_s, u"docs"_s,
                                u"scripts"_s, u"packaging"_s, u"tests"_s};
        int seen = 0;
        for (const QString &name : captures(sourceText(page), u"`([a-z_]+/[a-z_/.]*)`"_s)) {
            if (!roots.contains(name.section(u'/', 0, 0)))
                continue;
            ++seen;
            QVERIFY2(exists(name) || exists(name + u".h"_s) || exists(name + u".cpp"_s),
                     qPrintable(name));
        }
        QVERIFY(seen > 0);
    }

    /// test_trial.py types the commands of the manual, so the README has no copy of them.
    void readmeLinksToManualForTrialSetup()
    {
        const QString readme = sourceText(u"README.md"_s);
        QVERIFY(readme.contains("](docs/install.md#first-run)"_L1));
        QVERIFY(!readme.contains("--trial"_L1));
    }

    void indexListsEveryPage()
    {
        const QString index = sourceText(u"docs/README.md"_s);
        QStringList pages = manualPages();
        QVERIFY(pages.removeOne(u"README.md"_s));
        for (const QString &page : std::as_const(pages))
            QVERIFY2(index.contains(u"]("_s + page + u')'), qPrintable(page));
    }

    void headingsLinkedFromReleasedProgramsExist_data()
    {
        QTest::addColumn<QString>("link");
        for (const char *link :
             {"agents.md#kubernetes", "containers.md#backup-and-restore", "containers.md#restore",
              "database-users.md#when-a-user-is-not-removed", "install.md#a-key-file",
              "install.md#ending-the-trial", "operations.md#upgrade", "try.md#next-steps",
              "tutorial.md#2-the-key-service"})
            QTest::newRow(link) << QString::fromLatin1(link);
    }

    void headingsLinkedFromReleasedProgramsExist()
    {
        QFETCH(QString, link);
        QVERIFY(anchorsOf(u"docs/"_s + link.section(u'#', 0, 0)).contains(link.section(u'#', 1)));
    }

    /// The README shows these scripts. CI runs scripts/test --full.
    void mentionedScriptsAreExecutable()
    {
        const QString readme = sourceText(u"README.md"_s);
        for (const QString &command : {u"scripts/demo"_s, u"scripts/try"_s, u"scripts/test"_s}) {
            QVERIFY(readme.contains(u"\n    "_s + command + u' '));
            QVERIFY(QFileInfo(sourceRoot() + u'/' + command).isExecutable());
        }
        QVERIFY(readme.contains("\n    scripts/test --full "_L1));
        QVERIFY(sourceText(u".ci/run"_s).contains("/scripts/test\" --full\n"_L1));
    }
};

QTEST_GUILESS_MAIN(TestReadme)
#include "tst_readme.moc"
