// Parsing of server URLs, and the paths appended to them.
#include "shared/client/base_url.h"

#include <QTest>

using namespace Qt::StringLiterals;
using sb::client::baseOf;

class TestBaseUrl : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void trailingSlashesAreRemoved()
    {
        for (const QString &given :
             {u"https://broker.example:8443"_s, u"https://broker.example:8443/"_s,
              u"https://broker.example:8443//"_s, u"https://broker.example:8443/?a=b#c"_s})
            QCOMPARE(baseOf(QUrl(given)), u"https://broker.example:8443"_s);
        QCOMPARE(baseOf(QUrl(u"https://proxy.example/a b/"_s)), u"https://proxy.example/a%20b"_s);
    }
};

QTEST_APPLESS_MAIN(TestBaseUrl)
#include "tst_base_url.moc"
