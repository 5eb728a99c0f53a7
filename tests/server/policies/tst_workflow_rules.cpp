#include "server/policies/workflow_rules.h"

#include <functional>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::api;
using namespace sb::domain;

using Change = std::function<void(Workflow &)>;
Q_DECLARE_METATYPE(Change)

class TestWorkflowRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void validWorkflowIsAcceptedAndNormalized()
    {
        const auto plain = checkWorkflow({.name = u"plain"_s});
        QVERIFY(plain);
        QCOMPARE(*plain, (Workflow{.name = u"plain"_s}));
        const auto checked = checkWorkflow({.name = u" two eyes\t"_s,
                                            .minApprovers = 0,
                                            .wrapTtlClaimedSeconds = 1,
                                            .requestTtlSeconds = 3'153'600'000,
                                            .notificationChannels = {u"email:Ops@Example.org"_s}});
        QVERIFY(checked);
        QCOMPARE(checked->name, u"two eyes"_s);
        QCOMPARE(checked->notificationChannels, QStringList{u"email:ops@example.org"_s});
    }

    void invalidFieldIsRejectedWithPointer_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QString>("pointer");
        const auto row = [](const char *what, const Change &change, const QString &pointer) {
            QTest::newRow(what) << change << pointer;
        };
        row(
            "blank name", [](Workflow &w) { w.name = u" "_s; }, u"/name"_s);
        row(
            "long description", [](Workflow &w) { w.description = QString(4001, u'x'); },
            u"/description"_s);
        row(
            "negative quorum", [](Workflow &w) { w.minApprovers = -1; }, u"/min_approvers"_s);
        row(
            "huge quorum", [](Workflow &w) { w.minApprovers = 1001; }, u"/min_approvers"_s);
        row(
            "no time created", [](Workflow &w) { w.wrapTtlCreatedSeconds = 0; },
            u"/wrap_ttl_created_seconds"_s);
        row(
            "no time approved", [](Workflow &w) { w.wrapTtlApprovedSeconds = 0; },
            u"/wrap_ttl_approved_seconds"_s);
        row(
            "negative time claimed", [](Workflow &w) { w.wrapTtlClaimedSeconds = -1; },
            u"/wrap_ttl_claimed_seconds"_s);
        row(
            "more than a hundred years", [](Workflow &w) { w.requestTtlSeconds = 3'153'600'001; },
            u"/request_ttl_seconds"_s);
        row(
            "channel", [](Workflow &w) { w.notificationChannels = {u"pager"_s}; },
            u"/notification_channels/0"_s);
    }

    void invalidFieldIsRejectedWithPointer()
    {
        QFETCH(const Change, change);
        QFETCH(const QString, pointer);
        Workflow workflow{.name = u"x"_s};
        change(workflow);
        const auto checked = checkWorkflow(workflow);
        QVERIFY(!checked);
        QCOMPARE(checked.error().code, sb::core::ErrorCode::InvalidValue);
        QCOMPARE(checked.error().details.size(), std::size_t{1});
        QCOMPARE(checked.error().details.front().pointer, pointer);
    }

    void plainKeysAreSortedAndCaseSensitive()
    {
        Workflow workflow{.name = u"x"_s, .plainKeys = {u"b"_s, u"log.level"_s, u"B"_s}};
        QCOMPARE(checkWorkflow(workflow).value().plainKeys,
                 (QStringList{u"B"_s, u"b"_s, u"log.level"_s}));
        while (workflow.plainKeys.size() < maxPlainKeys)
            workflow.plainKeys.append(u"KEY_%1"_s.arg(workflow.plainKeys.size()));
        QVERIFY(checkWorkflow(workflow));
        workflow.plainKeys.append(u"ONE_MORE"_s);
        QVERIFY(!checkWorkflow(workflow));
    }

    void invalidPlainKeyIsRejected_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("fault");
        QTest::newRow("empty") << QString() << u"blank"_s;
        QTest::newRow("too long") << QString(254, u'K') << u"253 characters"_s;
        QTest::newRow("duplicate") << u"LOG_LEVEL"_s << u"listed twice"_s;
        QTest::newRow("asterisk") << u"LOG_*"_s << u"wildcards"_s;
        QTest::newRow("question mark") << u"LOG_?"_s << u"wildcards"_s;
        QTest::newRow("value") << u"value"_s << u"single-value secret"_s;
        QTest::newRow("value in capitals") << u"VALUE"_s << u"single-value secret"_s;
        QTest::newRow("space") << u"db password"_s << u"single name"_s;
        QTest::newRow("comma") << u"A,B"_s << u"single name"_s;
        QTest::newRow("control character") << u"A\x1b"_s << u"control"_s;
        QTest::newRow("invisible character") << u"A\u200bB"_s << u"U+200B"_s;
        QTest::newRow("with a value") << u"PASSWORD=hunter2"_s << u"only its name"_s;
    }

    void invalidPlainKeyIsRejected()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, fault);
        const auto checked = checkWorkflow({.name = u"x"_s, .plainKeys = {u"LOG_LEVEL"_s, name}});
        QVERIFY(!checked);
        const auto &[pointer, text] = checked.error().details.at(0);
        QCOMPARE(pointer, u"/plain_keys"_s);
        QVERIFY2(text.contains(fault) && !text.contains(u"hunter2"), qPrintable(text));
    }

    void reportsAllInvalidFields()
    {
        const auto checked = checkWorkflow({.minApprovers = -1, .requestTtlSeconds = 0});
        QVERIFY(!checked);
        QCOMPARE(checked.error().details.size(), std::size_t{3});
    }
};

QTEST_GUILESS_MAIN(TestWorkflowRules)
#include "tst_workflow_rules.moc"
