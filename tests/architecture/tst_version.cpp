// A version with more than the last release has a higher number, so that people and package
// managers can tell the two apart.
#include "shared/core/version.h"
#include "tests/architecture/source_tree.h"

#include <QDir>
#include <QRegularExpression>
#include <QTest>
#include <QVersionNumber>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

/// Nothing is ever removed, so equal numbers mean that nothing is new.
struct Extent
{
    QVersionNumber version = {};
    qsizetype migrations = 0;
    qsizetype routes = 0;
    qsizetype settings = 0;

    bool operator==(const Extent &) const = default;
};

/// Each release replaces this with what `recordedLastReleaseMatchesChangelog` prints.
const Extent lastRelease{.version = {0, 10, 0}, .migrations = 133, .routes = 215, .settings = 185};

qsizetype linesLike(const QString &page, const QString &pattern)
{
    return sourceText(page).count(QRegularExpression(pattern, QRegularExpression::MultilineOption));
}

/// Other tests make sure that these pages have every route and setting.
Extent extentOfSources()
{
    return {.version = QVersionNumber::fromString(QLatin1StringView(sb::core::version)),
            .migrations = QDir(sourceRoot() + u"/sql/migrations"_s).entryList({u"0*.sql"_s}).size(),
            .routes = linesLike(u"docs/api.md"_s, u"^### [A-Z]+ /"_s),
            .settings = linesLike(u"docs/configuration.md"_s, u"^\\| `[A-Z0-9_]+` \\|"_s)};
}

bool mayFollow(const Extent &now, const Extent &release)
{
    return now.version > release.version || now == release;
}

} // namespace

class TestVersion : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void additionsSinceLastReleaseRequireVersionBump()
    {
        const Extent now = extentOfSources();
        QVERIFY(now.routes >= lastRelease.routes && now.settings >= lastRelease.settings);
        QVERIFY2(mayFollow(now, lastRelease),
                 "There are new migrations, routes or settings. Raise the version, see “How to "
                 "release” in packaging/README.md.");
    }

    void checkDetectsNewMigrationRouteOrSetting()
    {
        QVERIFY(mayFollow(lastRelease, lastRelease));
        for (const auto kind : {&Extent::migrations, &Extent::routes, &Extent::settings}) {
            Extent now = lastRelease;
            ++(now.*kind);
            QVERIFY(!mayFollow(now, lastRelease));
            now.version = {99, 0, 0};
            QVERIFY(mayFollow(now, lastRelease));
        }
    }

    /// Fails after a release until `lastRelease` is that one.
    void recordedLastReleaseMatchesChangelog()
    {
        static const QRegularExpression released(u"^## ([0-9.]+) \\([0-9-]{10}\\)$"_s,
                                                 QRegularExpression::MultilineOption);
        const Extent now = extentOfSources();
        const QString newest = released.match(sourceText(u"CHANGELOG.md"_s)).captured(1);
        QVERIFY2(newest == lastRelease.version.toString(),
                 qPrintable(
                     u"%1 is released, with %2 migrations, %3 routes and %4 settings."_s.arg(newest)
                         .arg(now.migrations)
                         .arg(now.routes)
                         .arg(now.settings)));
    }

    void theChangelogBeginsWithThisVersion()
    {
        static const QRegularExpression heading(u"\n## ([0-9.]+)"_s);
        QCOMPARE(heading.match(sourceText(u"CHANGELOG.md"_s)).captured(1),
                 QLatin1StringView(sb::core::version));
    }
};

QTEST_APPLESS_MAIN(TestVersion)
#include "tst_version.moc"
