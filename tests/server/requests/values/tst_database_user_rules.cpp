// The names and times of temporary database users.
#include "server/requests/values/database_user_rules.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestDatabaseUserRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void databaseUserLabelContainsOnlySqlSafeCharacters()
    {
        const QUuid id(u"96ce97ed-0000-4000-8000-000000000000"_s);
        QCOMPARE(domain::databaseUserLabel(u"Dora@example.org"_s, id),
                 u"dora-example-org-96ce97ed"_s);
        QCOMPARE(domain::databaseUserLabel(u"o'hara\";--@x"_s, id), u"o-hara-x-96ce97ed"_s);
        QCOMPARE(domain::databaseUserLabel(u"ü@ö"_s, id), u"96ce97ed"_s);
        QCOMPARE(domain::databaseUserLabel(QString(200, u'a'), id).size(), 41);
    }

    void removalRetryDelayGrowsUpToLimit()
    {
        QCOMPARE(domain::removalRetrySeconds(1, false), 5);
        QCOMPARE(domain::removalRetrySeconds(3, false), 20);
        QCOMPARE(domain::removalRetrySeconds(1000, false), 300);
        QCOMPARE(domain::removalRetrySeconds(1000, true), 3600);
    }

    void removalStartsEarlierWhenThereAreMoreDatabaseUsers()
    {
        QCOMPARE(domain::removalLeadSeconds(3590, 0), 15);
        QCOMPARE(domain::removalLeadSeconds(3590, 99), 64);
        QCOMPARE(domain::removalLeadSeconds(20, 99), 10);
        QCOMPARE(domain::leaseSecondsWithin(30), 20);
        QCOMPARE(domain::leaseSecondsWithin(29), 0);
    }
};

QTEST_GUILESS_MAIN(TestDatabaseUserRules)
#include "tst_database_user_rules.moc"
