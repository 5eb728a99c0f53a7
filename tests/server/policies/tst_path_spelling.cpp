// Which prefixes count as mistyped. tests/support/path_mistakes.h has the usual mistakes.
#include "server/policies/coverage/path_spelling.h"
#include "server/policies/coverage/secret_paths.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestPathSpelling : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void suggestsOnlyCloseMatches_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<bool>("withFolders");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, const char *typed, const char *expected,
                            bool withFolders = true) {
            QTest::newRow(name) << QString::fromUtf8(typed) << withFolders
                                << QString::fromUtf8(expected);
        };
        row("a wrong letter", "shop/prud/", "shop/prod/");
        row("a letter too many", "shop/prood/", "shop/prod/");
        row("a missing slash", "shopprod/", "shop/prod/");
        row("another separator", "shop-prod/", "shop/prod/");
        row("backslashes", "shop\\prod\\", "shop/prod/");
        row("two slashes", "shop//prod/", "shop/prod/");
        row("as in a shell", "./shop/prod/**", "shop/prod/");
        row("a slash behind the star", "shop/prod/*/", "shop/prod/");
        row("three habits", "/Shop/prod/*", "shop/prod/");
        row("a wrong letter in a name of AWS", "/rootd/", "/rooted/");
        row("a capital that another folder has", "Shop/prod/", "shop/prod/");
        row("capitals are right", "sales/", "Sales/");
        row("a slash behind a secret", "shop/prod/db/", "shop/prod/db");
        row("a name of AWS", "rooted/", "/rooted/");
        row("a slash for a dash", "live/", "live-", false);
        row("a slash behind the dash", "live-/", "live-", false);
        row("a new folder", "shop/test/", "");
        row("two mistakes", "shp/prd/", "");
        row("another number", "team-8/", "");
        row("the neighbour of a folder", "old/", "");
        row("another last letter", "shop/x", "");
        row("only a star", "*", "");
    }

    void suggestsOnlyCloseMatches()
    {
        QFETCH(const QString, typed);
        QFETCH(const bool, withFolders);
        std::vector<QString> paths{u"shop/prod/db"_s, u"Sales/list"_s,  u"/rooted/db"_s,
                                   u"team-7/db"_s,    u"old-shop/db"_s, u"live-db"_s};
        domain::sortPaths(paths);
        QTEST(domain::respelledPrefix(paths, typed, withFolders), "expected");
    }
};

QTEST_APPLESS_MAIN(TestPathSpelling)
#include "tst_path_spelling.moc"
