#include "server/identity/login/client_program.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestClientProgram : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void programAndHostAreParsedFromUserAgent_data()
    {
        QTest::addColumn<QString>("userAgent");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("host");
        QTest::newRow("sbctl") << u"sbctl/0.1.0 (laptop-7.example.org)"_s << u"sbctl"_s
                               << u"laptop-7.example.org"_s;
        QTest::newRow("without a host") << u"sb-console"_s << u"sb-console"_s << QString();
        QTest::newRow("curl") << u"curl/8.5.0"_s << u"curl"_s << QString();
        QTest::newRow("browser") << u"Mozilla/5.0 (X11; Linux x86_64) Gecko/20100101"_s
                                 << u"Mozilla"_s << QString();
        QTest::newRow("comment of a browser")
            << u"Mozilla/5.0 (X11; Linux x86_64)"_s << u"Mozilla"_s << QString();
        QTest::newRow("Firefox")
            << u"Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0"_s
            << u"Firefox"_s << QString();
        QTest::newRow("Edge names two others")
            << u"Mozilla/5.0 (Windows NT 10.0) Chrome/126.0 Safari/537.36 Edg/126.0"_s << u"Edge"_s
            << QString();
        QTest::newRow("nothing") << QString() << QString() << QString();
        QTest::newRow("brackets") << u"()"_s << u"()"_s << QString();
        QTest::newRow("long") << QString(5000, u'x') << QString(100, u'x') << QString();
    }

    void programAndHostAreParsedFromUserAgent()
    {
        QFETCH(QString, userAgent);
        const domain::ClientProgram program = domain::clientProgramFrom(userAgent);
        QTEST(program.name, "name");
        QTEST(program.host, "host");
    }
};

QTEST_GUILESS_MAIN(TestClientProgram)
#include "tst_client_program.moc"
