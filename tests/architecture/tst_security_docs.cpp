// The tests that docs/invariants.md names for each invariant exist, and the core has one of them.
#include "tests/architecture/source_tree.h"

#include <algorithm>

#include <QFileInfo>
#include <QRegularExpression>
#include <QSet>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

QSet<QString> testsIn(const QString &folder)
{
    QSet<QString> names;
    for (const QString &path : sourcePaths({folder}, {u"cpp"_s, u"py"_s}))
        names.insert(QFileInfo(path).completeBaseName());
    return names;
}

QStringList coreNames()
{
    return sourceText(u"tests/core.txt"_s).split(u'\n').filter(QRegularExpression(u"^[^#]"_s));
}

bool isFolder(const QString &name)
{
    return QFileInfo(sourceRoot() + u"/tests/"_s + name).isDir();
}

} // namespace

class TestSecurityDocs : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void everyInvariantHasTestInCoreSuite()
    {
        QSet<QString> core;
        for (const QString &name : coreNames())
            core += isFolder(name) ? testsIn(u"tests/"_s + name) : QSet<QString>{name};
        const QString page = sourceText(u"docs/invariants.md"_s);
        for (int number = 1; number <= 16; ++number) {
            const QRegularExpression row(
                u"^\\| S%1 \\|[^|]+\\|[^|]*`tst_[a-z_0-9]+`[^|]*\\|$"_s.arg(number),
                QRegularExpression::MultilineOption);
            const QStringList words = row.match(page).captured().split(u'`');
            QVERIFY2(std::ranges::any_of(words,
                                         [&](const QString &word) { return core.contains(word); }),
                     qPrintable(u"S%1"_s.arg(number)));
        }
    }

    /// Otherwise a renamed test would leave the core unnoticed.
    void everyTestListedInCoreSuiteExists()
    {
        const QSet<QString> known = testsIn(u"tests"_s);
        const QStringList names = coreNames();
        QVERIFY(names.size() > 100);
        for (const QString &name : names)
            QVERIFY2(known.contains(name) || isFolder(name), qPrintable(name));
    }

    void everyCitedTestExists()
    {
        const QSet<QString> known = testsIn(u"tests"_s);
        static const QRegularExpression name(u"`(te?st_[a-z_0-9]+)`"_s);
        auto matches = name.globalMatch(sourceText(u"docs/invariants.md"_s) +
                                        sourceText(u"tests/security.md"_s));
        int seen = 0;
        while (matches.hasNext()) {
            const QString test = matches.next().captured(1);
            QVERIFY2(known.contains(test), qPrintable(test));
            ++seen;
        }
        QVERIFY(seen > 40);
    }
};

QTEST_APPLESS_MAIN(TestSecurityDocs)
#include "tst_security_docs.moc"
