// Values that an agent makes: the server stores none, and only agents that can make them get the
// job.
#include "tests/support/services/job_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using api::GeneratedValue;
using test::JobFixture;

class TestGeneratedValues : public QObject
{
    Q_OBJECT

private:
    static services::Submission wanting(const GeneratedValue &value)
    {
        auto submission = JobFixture::aPatch({{u"FIXED"_s, "v"}});
        submission.values.push_back(
            {.keyName = u"RANDOM"_s, .generate = value, .pointer = u"/key_values/RANDOM"_s});
        return submission;
    }

private Q_SLOTS:

    void lengthAndAlphabetAreValidated_data()
    {
        QTest::addColumn<int>("length");
        QTest::addColumn<QString>("alphabet");
        QTest::addColumn<QString>("fault");
        const QString digits = u"0123456789"_s;
        const QString ofLength = u"/key_values/RANDOM/generate/length"_s;
        const QString ofAlphabet = u"/key_values/RANDOM/generate/alphabet"_s;
        QTest::newRow("usual") << 32 << QString() << QString();
        QTest::newRow("shortest") << 8 << digits << QString();
        QTest::newRow("longest") << 1024 << digits << QString();
        QTest::newRow("too short") << 7 << digits << ofLength;
        QTest::newRow("too long") << 1025 << digits << ofLength;
        QTest::newRow("few characters") << 32 << u"012345678"_s << ofAlphabet;
        QTest::newRow("twice the same") << 32 << QString(digits + u'0') << ofAlphabet;
        QTest::newRow("a space") << 32 << QString(digits + u' ') << ofAlphabet;
        QTest::newRow("not ASCII") << 32 << QString(digits + u'ä') << ofAlphabet;
    }

    void lengthAndAlphabetAreValidated()
    {
        QFETCH(int, length);
        QFETCH(QString, alphabet);
        QFETCH(QString, fault);
        JobFixture fixture;
        const auto made = fixture.submission.submit(
            fixture.as(fixture.dora), wanting({.length = length, .alphabet = alphabet}));
        QCOMPARE(made ? QString() : made.error().details.front().pointer, fault);
    }

    void jobRequiresAgentThatCanGenerateValues()
    {
        JobFixture fixture;
        const QUuid agent = fixture.mint();
        const auto caller = JobFixture::asAgent(agent);
        const QUuid request = fixture.submitted(fixture.dora, wanting({.length = 20}));
        QCOMPARE(fixture.count("secret_wraps"), 1);
        const auto warnings = [&] {
            return fixture.query.get(fixture.as(fixture.dora), request)->warnings;
        };
        QCOMPARE(warnings(), QStringList{u"no_live_agent"_s});
        QVERIFY(fixture.lifecycle.heartbeat(caller, {}));
        QCOMPARE(warnings(), QStringList{u"no_generating_agent"_s});
        QVERIFY(fixture.lifecycle.heartbeat(caller, {.abilities = {u"generate"_s}}));
        QCOMPARE(warnings(), QStringList());

        QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), request, {}));
        QVERIFY(!*fixture.queue.claim(caller));
        const auto job = fixture.queue.claim(caller, {.abilities = {u"generate"_s}});
        QVERIFY(job && *job);
        const QJsonObject wanted = (*job)->payload.value("generate"_L1).toObject();
        QCOMPARE(wanted.keys(), QStringList{u"RANDOM"_s});
        QCOMPARE(wanted["RANDOM"_L1]["length"_L1].toInt(), 20);
        QCOMPARE(wanted["RANDOM"_L1]["alphabet"_L1].toString().size(), 62);
        QCOMPARE((*job)->payload.value("target_keys"_L1).toArray().size(), 2);
    }
};

QTEST_GUILESS_MAIN(TestGeneratedValues)
#include "tst_generated_values.moc"
